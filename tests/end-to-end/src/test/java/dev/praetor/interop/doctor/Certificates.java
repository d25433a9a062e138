package dev.praetor.interop.doctor;

import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.Issuer;
import dev.praetor.base.pki.KeySpec;
import dev.praetor.base.pki.SigningKey;
import dev.praetor.base.pki.SubjectNames;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Writes certificates that have been valid for an hour, each with its key in a second file. */
final class Certificates {
    private Certificates() {}

    static Path ca(Path directory, int days) throws IOException {
        return ca(directory, days, "praetor://test");
    }

    static Path ca(Path directory, int days, String uri) throws IOException {
        SigningKey key = SigningKey.generate(KeySpec.DEFAULT);
        return write(directory.resolve("ca-" + days + ".pem"), Issuer.root(key, "CA " + days, uri, terms(days)), key);
    }

    static void server(Path file, Path ca, int days) throws IOException {
        server(file, ca, terms(days));
    }

    /** Unlike the others, this certificate becomes valid tomorrow. */
    static void postdatedServer(Path file, Path ca) throws IOException {
        Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
        server(file, ca, new Issuer.Terms(BigInteger.ONE, tomorrow, tomorrow.plus(Duration.ofDays(90))));
    }

    private static void server(Path file, Path ca, Issuer.Terms terms) throws IOException {
        SigningKey key = SigningKey.generate(KeySpec.DEFAULT);
        Issuer issuer =
                Issuer.of(Certificate.parse(Files.readString(ca)), SigningKey.parse(Files.readString(keyOf(ca))));
        SubjectNames names =
                new SubjectNames(List.of(), List.of("server.dc1.consul"), List.of(InetAddress.getLoopbackAddress()));
        write(file, issuer.leaf(key.publicKey(), names, terms), key);
    }

    static Path keyOf(Path certificate) {
        return Path.of(certificate + ".key");
    }

    private static Issuer.Terms terms(int days) {
        Instant now = Instant.now();
        return new Issuer.Terms(BigInteger.valueOf(days), now.minusSeconds(3600), now.plus(Duration.ofDays(days)));
    }

    private static Path write(Path file, Certificate certificate, SigningKey key) throws IOException {
        Files.writeString(keyOf(file), key.pem());
        return Files.writeString(file, certificate.pem());
    }
}
