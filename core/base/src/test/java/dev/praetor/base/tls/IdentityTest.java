package dev.praetor.base.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.pki.PemBlock;
import dev.praetor.build.Seed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.util.io.pem.PemGenerationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The messages that Consul 1.21.4 prints at startup after "Failed to load cert/key pair: ". */
@Tag("slow")
final class IdentityTest {

    private final EphemeralCa ca = new EphemeralCa("authority");

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] withBom(byte[] pem) {
        return ("\ufeff" + new String(pem, StandardCharsets.US_ASCII)).getBytes(StandardCharsets.UTF_8);
    }

    private byte[] certificate(KeyPair keys) {
        return TestPem.pem(ca.sign(EphemeralCa.content("n").build(), keys.getPublic()));
    }

    private static byte[] pkcs8(KeyPair keys) throws PemGenerationException {
        return TestPem.pem(new JcaPKCS8Generator(keys.getPrivate(), null));
    }

    private static void assertRejected(byte[] certificate, byte[] key, String message) {
        assertThatThrownBy(() -> Identity.of(certificate, key))
                .isInstanceOf(TlsException.class)
                .hasMessage(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC", "Ed25519"})
    void readsKeysInPkcs8(String algorithm) throws Exception {
        KeyPair keys = TestPem.keys(algorithm);
        Identity identity = Identity.of(certificate(keys), pkcs8(keys));
        assertThat(identity.key().getEncoded()).isEqualTo(keys.getPrivate().getEncoded());
        assertThat(identity.chain()).hasSize(1);
    }

    @Test
    void readsRsaKeysInPkcs1AndEcKeysInSec1() throws Exception {
        for (String algorithm : new String[] {"RSA", "EC"}) {
            KeyPair keys = TestPem.keys(algorithm);
            byte[] key = TestPem.pem(keys.getPrivate());
            assertThat(new String(key, StandardCharsets.US_ASCII))
                    .startsWith("-----BEGIN " + algorithm + " PRIVATE KEY");
            Identity identity = Identity.of(certificate(keys), key);
            assertThat(identity.key().getAlgorithm()).isEqualTo(algorithm);
        }
    }

    @Test
    void readsAChainAndKeyFromOneFile() throws Exception {
        KeyPair keys = TestPem.keys("EC");
        String all = new String(certificate(keys), StandardCharsets.US_ASCII)
                + "some words between\n"
                + new String(TestPem.pem(ca.certificate()), StandardCharsets.US_ASCII)
                + new String(TestPem.pem(keys.getPrivate()), StandardCharsets.US_ASCII);
        assertThat(Identity.of(ascii(all), ascii(all)).chain())
                .hasSize(2)
                .last()
                .isEqualTo(ca.certificate());
    }

    @Test
    void reportsInvalidInput() throws Exception {
        KeyPair rsa = TestPem.keys("RSA");
        KeyPair ec = TestPem.keys("EC");
        byte[] key = pkcs8(rsa);
        byte[] certificate = certificate(rsa);
        assertRejected(ascii("hello\n"), key, "tls: failed to find any PEM data in certificate input");
        assertRejected(new byte[0], key, "tls: failed to find any PEM data in certificate input");
        assertRejected(
                ascii("-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"),
                key,
                "x509: malformed certificate");
        assertRejected(certificate, ascii("hello\n"), "tls: failed to find any PEM data in key input");
        assertRejected(
                certificate,
                ascii("-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n"),
                "tls: failed to parse private key");
        assertRejected(certificate, pkcs8(ec), "tls: private key type does not match public key type");
        assertRejected(
                certificate, TestPem.pem(ec.getPrivate()), "tls: private key type does not match public key type");
        assertRejected(certificate, pkcs8(TestPem.keys("RSA")), "tls: private key does not match public key");
        assertRejected(
                certificate, certificate, "tls: found a certificate rather than a key in the PEM for the private key");
        assertRejected(
                key,
                key,
                "tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs"
                        + " may have been switched");
    }

    @Test
    void rejectsEncryptedKeys() {
        byte[] certificate = certificate(TestPem.keys("RSA"));
        assertRejected(
                certificate,
                ascii("-----BEGIN ENCRYPTED PRIVATE KEY-----\nAAAA\n-----END ENCRYPTED PRIVATE KEY-----\n"),
                "tls: failed to parse private key");
        assertRejected(
                certificate,
                ascii("-----BEGIN RSA PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES\n\nAAAA\n"
                        + "-----END RSA PRIVATE KEY-----\n"),
                "tls: failed to parse private key");
    }

    @Test
    void namesFilesThatCannotBeRead(@TempDir Path directory) {
        assertThatThrownBy(() -> Identity.load(directory + "/nope.pem", directory + "/nope.key"))
                .hasMessage("open " + directory + "/nope.pem: no such file or directory");
        assertThatThrownBy(() -> Identity.load(directory.toString(), directory.toString()))
                .hasMessage("read " + directory + ": is a directory");
    }

    @Test
    void loadsCasFromAFileOrDirectory(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("ca.pem");
        Files.write(file, TestPem.pem(ca.certificate()));
        assertThat(CaCertificates.load(file.toString(), "/nowhere")).containsExactly(ca.certificate());
        assertThat(CaCertificates.load("", directory.toString())).containsExactly(ca.certificate());
        assertThat(CaCertificates.load("", "")).isEmpty();
    }

    @Test
    void reportsInvalidCaFiles(@TempDir Path directory) throws IOException {
        Path empty = Files.createDirectory(directory.resolve("empty"));
        Path garbage = Files.writeString(directory.resolve("garbage"), "hello\nsecret\n");
        assertThatThrownBy(() -> CaCertificates.load("/nope", ""))
                .hasMessage("Error loading from /nope: open /nope: no such file or directory");
        assertThatThrownBy(() -> CaCertificates.load("", "/nope")).hasMessage("lstat /nope: no such file or directory");
        assertThatThrownBy(() -> CaCertificates.load("", empty.toString()))
                .hasMessage("Error loading from CAPath: no CAs found");
        assertThatThrownBy(() -> CaCertificates.load(garbage.toString(), ""))
                .hasMessage("failed to parse PEM: no certificate in " + garbage);
        // A key with escaped newlines, as often found in environment variables.
        Path key = Files.writeString(
                directory.resolve("key"), "-----BEGIN PRIVATE KEY-----\\nSECRET\\n-----END PRIVATE KEY-----");
        assertThatThrownBy(() -> CaCertificates.load(key.toString(), ""))
                .hasMessage("failed to parse PEM: no certificate in " + key);
    }

    /** Files as editors save them and {@code cat} joins them. */
    @Test
    void readsFilesWithBomsAndAnyLineEndings(@TempDir Path directory) throws Exception {
        String first = new String(TestPem.pem(ca.certificate()), StandardCharsets.US_ASCII);
        String second = new String(certificate(TestPem.keys("EC")), StandardCharsets.US_ASCII);
        Path file = directory.resolve("ca.pem");
        for (byte[] contents : List.of(
                ("\ufeff" + first + second).getBytes(StandardCharsets.UTF_8),
                ("\ufeff" + first + second).getBytes(StandardCharsets.UTF_16LE),
                ascii(first.strip() + second.strip()),
                ascii((first + second).replace("\n", "\r\n")),
                ascii((first + second).replace('\n', '\r')))) {
            Files.write(file, contents);
            assertThat(CaCertificates.load(file.toString(), ""))
                    .hasSize(2)
                    .first()
                    .isEqualTo(ca.certificate());
        }
    }

    @Test
    void readsKeysWithAByteOrderMark() throws Exception {
        KeyPair keys = TestPem.keys("EC");
        assertThat(Identity.of(withBom(certificate(keys)), withBom(pkcs8(keys))).chain())
                .hasSize(1);
    }

    /** Any file content yields either an identity or an error. */
    @Test
    void survivesDamagedFiles() throws Exception {
        KeyPair keys = TestPem.keys("EC");
        byte[] certificate = certificate(keys);
        byte[] key = TestPem.pem(keys.getPrivate());
        long seed = Seed.VALUE;
        Random random = new Random(seed);
        for (int i = 0; i < 400; i++) {
            byte[] damaged = (i % 2 == 0 ? certificate : key).clone();
            for (int j = random.nextInt(4); j >= 0; j--) {
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(128);
            }
            byte[] first = i % 2 == 0 ? damaged : certificate;
            byte[] second = i % 2 == 0 ? key : damaged;
            assertThatCode(() -> load(first, second)).as("seed %d", seed).doesNotThrowAnyException();
        }
    }

    private static void load(byte[] certificate, byte[] key) {
        try {
            Identity.of(certificate, key);
        } catch (TlsException rejected) {
            assertThat(rejected.getMessage()).isNotEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC"})
    void readsEveryEncodingUnderAnyLabel(String algorithm) throws Exception {
        KeyPair keys = TestPem.keys(algorithm);
        byte[] certificate = certificate(keys);
        for (byte[] pem : List.of(pkcs8(keys), TestPem.pem(keys.getPrivate()))) {
            byte[] der = PemBlock.all(pem).getFirst().bytes();
            for (String label : List.of("PRIVATE KEY", "EC PRIVATE KEY", "RSA PRIVATE KEY", "ECDSA PRIVATE KEY")) {
                String trailingBytes = PemBlock.encode(label, Arrays.copyOf(der, der.length + 2));
                String spaced = trailingBytes.replaceAll("(?m)^(\\w{2})", "$1 \t");
                assertThat(Identity.isKeyPair(
                                Identity.of(certificate, ascii(spaced)).key(), keys.getPublic()))
                        .isTrue();
            }
        }
    }
}
