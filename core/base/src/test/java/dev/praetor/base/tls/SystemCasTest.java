package dev.praetor.base.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class SystemCasTest {

    private final X509Certificate first = new EphemeralCa("first").certificate();
    private final X509Certificate second = new EphemeralCa("second").certificate();

    @TempDir
    private Path directory;

    @Test
    void readsTheFileAndDirectoriesOfTheEnvironmentWithoutDuplicates() throws Exception {
        Path bundle = Files.writeString(directory.resolve("bundle.pem"), PemText.of(first));
        Files.writeString(directory.resolve("second.pem"), PemText.of(second));
        Files.writeString(directory.resolve("README"), "not a certificate");
        SystemCas system = SystemCas.of(Map.of(
                "SSL_CERT_FILE", bundle.toString(), "SSL_CERT_DIR", directory.resolve("none") + ":" + directory));

        assertThat(system.load()).containsExactly(first, second);
    }

    @Test
    void usesOnlyTheFirstReadableBundle() throws Exception {
        Path one = Files.writeString(directory.resolve("one.pem"), PemText.of(first));
        Path two = Files.writeString(directory.resolve("two.pem"), PemText.of(second));
        List<String> bundles = List.of(directory.resolve("none").toString(), one.toString(), two.toString());

        assertThat(new SystemCas(bundles, List.of()).load()).containsExactly(first);
    }

    /** The name is neither ASCII nor UTF-8, so it cannot be decoded in either locale. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void readsAFileWhoseNameIsInvalidInTheLocale() throws Exception {
        Files.writeString(Path.of(URI.create(directory.toUri() + "F%F5tan%FA.pem")), PemText.of(first));

        assertThat(new SystemCas(List.of("no\0file"), List.of(directory.toString())).load())
                .containsExactly(first);
        assertThat(CaCertificates.load("", directory.toString())).containsExactly(first);
    }

    @Test
    void fallsBackToTheJdk() throws Exception {
        assertThat(new SystemCas(List.of(), List.of()).load())
                .containsExactlyInAnyOrder(TlsContexts.trust(null).getAcceptedIssuers());
    }
}
