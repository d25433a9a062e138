package dev.praetor.agent.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.model.config.entry.ConfigEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings that would silently have no effect cause an error or a warning. */
class SilentSettingsTest {

    private static final String CERTIFICATE = " tls { defaults { cert_file = \"c.pem\" key_file = \"k.pem\" } }";

    @TempDir
    private Path directory;

    private RuntimeConfig load(String name, String content) throws IOException, ConfigException {
        Path file = Files.writeString(directory.resolve(name), content);
        return ConfigLoader.load(ConfigFixture.sources(true, List.of(file.toString())), ConfigFixture.HOST);
    }

    @ParameterizedTest
    @ValueSource(strings = {CERTIFICATE, "cert_file = \"c.pem\"", "tls { grpc { cert_file = \"c.pem\" } }"})
    void rejectsAPlaintextGrpcPortThatHasACertificate(String certificate) {
        assertThatThrownBy(() -> ConfigFixture.dev("ports { grpc = 8502 }", certificate))
                .hasMessageStartingWith(
                        "the `ports.grpc` listener no longer supports TLS. Use `ports.grpc_tls` instead.");
    }

    @Test
    void acceptsAPlaintextGrpcPortThatIsIntended() throws ConfigException {
        for (String intended : List.of(
                "ports { grpc = 8502 grpc_tls = -1 }" + CERTIFICATE,
                "ports { grpc = 8502 grpc_tls = 8503 }" + CERTIFICATE,
                "ports { grpc = 8502 } tls { https { cert_file = \"c.pem\" } }",
                CERTIFICATE)) {
            assertThat(ConfigFixture.dev(intended).network().ports().grpc()).isEqualTo(8502);
        }
    }

    @Test
    void warnsAboutADuplicateKeyWithoutShowingItsValue() throws IOException, ConfigException {
        assertThat(load("a.json", "{\"service\": {\"name\": \"a\"},\n\"service\": {\"name\": \"b\"}}")
                        .warnings())
                .containsExactly(directory.resolve("a.json")
                        + ": \"service\" is set again on line 2; only the last value is used");
        assertThat(load("a.hcl", "acl { tokens {\nagent = \"x\"\nagent = \"y\" } }\nserver = true\nserver = true")
                        .warnings())
                .containsExactly(directory.resolve("a.hcl")
                        + ": \"acl.tokens.agent\" is set again on line 3; only the last value is used");
    }

    @Test
    void rejectsTwoBootstrapEntriesInOneObject() {
        assertThatThrownBy(() -> ConfigFixture.dev("""
            config_entries { bootstrap {
              kind = "service-defaults" name = "web"
              kind = "service-defaults" name = "api"
            } }
            """))
                .hasMessage("failed to parse flags-0.hcl: config_entries.bootstrap: \"kind\" is set again on line 3:"
                        + " define each config entry separately");
    }

    @Test
    void warnsAboutADuplicateBootstrapEntry() throws ConfigException {
        String entry = "config_entries { bootstrap { kind = \"service-defaults\" name = \"%s\" } }";
        RuntimeConfig config = ConfigFixture.dev(entry.formatted("web"), entry.formatted("WEB"));

        assertThat(config.bootstrapEntries()).extracting(ConfigEntry::name).containsExactly("web");
        assertThat(config.warnings())
                .containsExactly("config_entries.bootstrap[1] is ignored: config_entries.bootstrap[0] already defines"
                        + " service-defaults \"WEB\"");
    }
}
