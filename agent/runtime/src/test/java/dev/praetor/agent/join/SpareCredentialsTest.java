package dev.praetor.agent.join;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.pki.Issuer;
import dev.praetor.base.pki.KeySpec;
import dev.praetor.base.pki.SigningKey;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpareCredentialsTest {

    @TempDir
    private Path directory;

    private static Instant day(int number) {
        return Instant.parse("2026-01-01T00:00:00Z").plus(Duration.ofDays(number));
    }

    private CredentialFiles write(String node, int firstDay) throws IOException {
        SigningKey key = SigningKey.generate(KeySpec.DEFAULT);
        Issuer.Terms terms = new Issuer.Terms(BigInteger.ONE, day(firstDay), day(firstDay + 90));
        CredentialFiles files = new CredentialFiles(directory);
        files.writeCredentials(
                Issuer.root(key, node, "praetor://node/" + node, terms).pem(), key);
        return files;
    }

    @Test
    void usesWhicheverCertificateIsValid() throws IOException {
        write("a", 0).keepAsSpare();
        CredentialFiles files = write("a", 60);
        assertThat(files.readCredentialsValidAt(day(1)).certificate().notBefore())
                .isEqualTo(day(0));
        assertThat(files.readCredentials().certificate().notBefore()).isEqualTo(day(0));
        assertThat(files.readCredentialsValidAt(day(100)).certificate().notBefore())
                .isEqualTo(day(60));
    }

    @Test
    void ignoresTheSpareOfAnEarlierEnrollment() throws IOException {
        write("a", 0).keepAsSpare();
        assertThat(write("b", 60).readCredentialsValidAt(day(1)).certificate().notBefore())
                .isEqualTo(day(60));
    }
}
