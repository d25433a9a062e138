package dev.praetor.agent.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.agent.config.ConfigFixture;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.tls.EphemeralCa;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.PemText;
import dev.praetor.base.tls.ServerTls;
import dev.praetor.base.tls.TlsException;
import dev.praetor.check.CheckTls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.KeyPair;
import java.security.Provider;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A reload rebuilds the TLS configuration only if a setting or a file's content has changed. */
final class TlsReloadTest {

    private final EphemeralCa ca = new EphemeralCa("authority");

    @TempDir
    private Path directory;

    private AgentTls tls;

    @BeforeEach
    void load() throws Exception {
        write("ca.pem", PemText.of(ca.certificate()));
        writeIdentity(ca.issue("first", "localhost"));
        tls = AgentTls.load(config(""));
    }

    @Test
    void unchangedFilesCostNoSignatureAndNoContext() throws Exception {
        tls.use(new AutoTls(null, List.of(new EphemeralCa("mesh").certificate()), List.of(), false));
        ServerTls before = tls.https();

        assertThat(reload(config("log_level = \"warn\""))).doesNotContain("Signature", "SSLContext");
        assertThat(tls.https()).isSameAs(before);
    }

    @Test
    void newCertificateWithTheSameTimestampIsVerifiedOnceForAllListeners() throws Exception {
        ServerTls before = tls.https();
        writeIdentity(ca.issue("second", "localhost"));

        // One signs, and one verifies.
        assertThat(reload(config(""))).filteredOn("Signature"::equals).hasSize(2);
        assertThat(tls.https()).isNotSameAs(before);
    }

    @Test
    void anotherKeyForTheSameCertificateIsRejected() throws Exception {
        writeKey(ca.issue("second", "localhost"));

        assertThatThrownBy(() -> reload(config(""))).hasMessageContaining("private key does not match public key");
    }

    @Test
    void newCaWithTheSameTimestampIsTrusted() throws Exception {
        String other = PemText.of(new EphemeralCa("other").certificate());
        write("ca.pem", other);

        assertThat(reload(config(""))).doesNotContain("Signature");
        assertThat(tls.internalCas()).containsExactly(other);
    }

    @Test
    void newSettingAppliesToUnchangedFiles() throws Exception {
        reload(config("tls { internal_rpc { verify_incoming = true } }"));

        assertThat(tls.internal().isRequired()).isTrue();
    }

    @Test
    void checksReadTheSystemCasAgain() throws Exception {
        RuntimeConfig config = ConfigFixture.dev("enable_agent_tls_for_checks = true");
        reload(config);
        CheckTls before = tls.checks();
        reload(config);

        assertThat(tls.checks()).isNotSameAs(before);
    }

    /** Returns the type of each cryptographic service that the reload has requested. */
    private List<String> reload(RuntimeConfig config) throws TlsException {
        List<String> requested = new ArrayList<>();
        Thread thread = Thread.currentThread();
        Provider counter = new Provider("counter-" + thread.threadId(), "1", "Provides nothing") {
            @Override
            public @Nullable Service getService(String type, String algorithm) {
                if (Thread.currentThread().equals(thread)) {
                    requested.add(type);
                }
                return null;
            }
        };
        Security.insertProviderAt(counter, 1);
        try {
            tls.prepareReload(config).run();
        } finally {
            Security.removeProvider(counter.getName());
        }
        return requested;
    }

    private RuntimeConfig config(String more) throws Exception {
        return ConfigFixture.dev(
                "ports { https = 8501 } tls { defaults { ca_file = %s cert_file = %s key_file = %s } }"
                        .formatted(quoted("ca.pem"), quoted("cert.pem"), quoted("key.pem")),
                more);
    }

    private String quoted(String name) {
        return GoQuote.quote(directory.resolve(name).toString());
    }

    private void writeIdentity(Identity identity) throws IOException {
        write("cert.pem", PemText.of(identity.chain().getFirst()));
        writeKey(identity);
    }

    private void writeKey(Identity identity) throws IOException {
        write(
                "key.pem",
                PemText.ofPrivate(new KeyPair(identity.chain().getFirst().getPublicKey(), identity.key())));
    }

    private void write(String name, String content) throws IOException {
        Files.setLastModifiedTime(Files.writeString(directory.resolve(name), content), FileTime.fromMillis(0));
    }
}
