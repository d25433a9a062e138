package dev.praetor.client.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the supported private key formats. */
final class PemKeyTest {

    /** The offset of the PKCS #1 key inside the JDK's PKCS #8 encoding. */
    private static final int PKCS1_OFFSET = 26;

    @TempDir
    private Path directory;

    private Path file;

    @BeforeEach
    void chooseFile() {
        file = directory.resolve("key.pem");
    }

    private void write(String kind, byte[] key) throws IOException {
        String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(key);
        Files.writeString(file, "some words\n-----BEGIN " + kind + "-----\n" + text + "\n-----END " + kind + "-----\n");
    }

    @Test
    void readsBothRsaKeyFormats() throws IOException, GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(1024);
        byte[] key = generator.generateKeyPair().getPrivate().getEncoded();
        write("PRIVATE KEY", key);
        assertThat(PemKey.read(file, "RSA").getEncoded()).isEqualTo(key);
        write("RSA PRIVATE KEY", Arrays.copyOfRange(key, PKCS1_OFFSET, key.length));
        assertThat(PemKey.read(file, "RSA").getEncoded()).isEqualTo(key);
    }

    @Test
    void ignoresTheLabel() throws IOException, GeneralSecurityException {
        byte[] key = KeyPairGenerator.getInstance("EC")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        write("EC PRIVATE KEY", key);
        assertThat(PemKey.read(file, "EC").getEncoded()).isEqualTo(key);
    }

    @ParameterizedTest
    @CsvSource({"127, 047f", "128, 048180", "255, 0481ff", "256, 04820100"})
    void writesTheShortestLength(int length, String header) {
        assertThat(HexFormat.of().formatHex(PemKey.element(4, new byte[length])))
                .isEqualTo(header + "00".repeat(length));
    }

    @Test
    void rejectsATruncatedEcKey() throws IOException {
        write("EC PRIVATE KEY", HexFormat.of().parseHex("30770201010420"));
        assertThatThrownBy(() -> PemKey.read(file, "EC")).isInstanceOf(GeneralSecurityException.class);
    }

    @Test
    void errorNamesFileWithoutKey() throws IOException {
        write("ENCRYPTED PRIVATE KEY", new byte[10]);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PemKey.read(file, "RSA"))
                .withMessageStartingWith(file.toString());
    }
}
