package dev.praetor.server.ca.vault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.server.ca.provider.ConfigValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VaultSettingsTest {

    private static final Map<String, String> ENVIRONMENT = Map.of(
            "VAULT_ADDR",
            "https://vault.test",
            "VAULT_NAMESPACE",
            "team",
            "VAULT_CACERT",
            "ca",
            "VAULT_CACERT_BYTES",
            "pem",
            "VAULT_CAPATH",
            "cas",
            "VAULT_CLIENT_CERT",
            "cert",
            "VAULT_CLIENT_KEY",
            "key",
            "VAULT_TLS_SERVER_NAME",
            "name",
            "VAULT_SKIP_VERIFY",
            "1");

    private static VaultSettings read(boolean primary, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(Map.of("Token", "t", "IntermediatePKIPath", "signing"));
        all.putAll(settings);
        return VaultSettings.read(new ConfigValues(all), primary, ENVIRONMENT);
    }

    @Test
    void variablesAreTheDefaults() {
        VaultSettings defaults = read(false, Map.of("CAFile", ""));
        assertThat(defaults.tls()).isEqualTo(new VaultSettings.Tls("ca", "pem", "cas", "cert", "key", "name", true));
        assertThat(defaults.namespace()).isEqualTo("team");
        assertThat(defaults.intermediate().namespace()).isEqualTo("team");

        VaultSettings own = read(false, Map.of("CAPath", "own", "Namespace", "mesh"));
        assertThat(own.tls()).isEqualTo(new VaultSettings.Tls("", "", "own", "cert", "key", "name", true));
        assertThat(own.namespace()).isEqualTo("mesh");
    }

    @Test
    void onlyThePrimaryNeedsARootPath() {
        assertThat(read(false, Map.of()).root().path()).isEmpty();
        assertThatThrownBy(() -> read(true, Map.of())).hasMessage("must provide a valid path to a root PKI backend");
    }

    @Test
    void pathsCannotSelectOtherEndpoints() {
        for (String path : List.of("kv/a?", "kv/a#", "../policy", "a/%2E./b")) {
            assertThatThrownBy(() -> read(true, Map.of("RootPKIPath", path)))
                    .hasMessageStartingWith("RootPKIPath must not contain");
        }
    }

    @Test
    void caErrorsRevealNothingAboutTheFiles(@TempDir Path directory) throws IOException {
        for (Path path : List.of(
                directory, directory.resolve("missing"), Files.writeString(directory.resolve("private"), "x"))) {
            assertThatThrownBy(
                            () -> VaultTls.sockets(new VaultSettings.Tls("", "", path.toString(), "", "", "", false)))
                    .hasMessageEndingWith(
                            path + "\": expected readable PEM files, at most 4096 files and 4194304 bytes");
        }
    }
}
