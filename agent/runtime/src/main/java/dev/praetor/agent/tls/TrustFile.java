package dev.praetor.agent.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.praetor.base.file.DurableFile;
import dev.praetor.base.go.FileErrors;
import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.PkiException;
import dev.praetor.base.tls.CaCertificates;
import dev.praetor.base.tls.PemText;
import dev.praetor.model.join.ClusterTrust;
import dev.praetor.model.join.ClusterTrustCodec;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.model.wire.JsonWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of CA rotations, in {@code enrollment.directory}. It amends {@code ca_file}, which the agent may not be
 * allowed to write. Reads and writes block.
 */
public record TrustFile(Path directory) {
    private Path file() {
        return directory.resolve("trust");
    }

    /** Returns null if the agent has seen no rotation. */
    public @Nullable ClusterTrust read() throws IOException {
        if (!Files.exists(file())) {
            return null;
        }
        try {
            ClusterTrust trust =
                    JsonReader.decodeWhole(Files.readAllBytes(file()), ClusterTrustCodec.INSTANCE, JsonMode.LENIENT);
            if (!trust.cas().getFirst().sha256().equals(trust.id())) {
                throw new PkiException("the certificate does not match its hash");
            }
            return trust;
        } catch (IOException e) {
            throw new IOException("cannot read " + file() + ": " + FileErrors.reason(e), e);
        } catch (RuntimeException e) {
            throw new IOException(file() + " is damaged; copy it from another agent", e);
        }
    }

    public void write(ClusterTrust trust) throws IOException {
        DurableFile.replace(file(), JsonWriter.encode(trust, ClusterTrustCodec.INSTANCE));
    }

    /** Replaces the cluster's earlier CAs with the trusted ones, and keeps any that the operator has added. */
    static List<X509Certificate> amend(List<X509Certificate> configured, ClusterTrust trust) {
        List<X509Certificate> trusted = trust.cas().stream()
                .flatMap(ca -> CaCertificates.certificates(ca.pem().getBytes(UTF_8)).stream())
                .toList();
        return AutoTls.union(
                trusted, configured.stream().filter(ca -> !isRetired(ca, trust)).toList());
    }

    private static boolean isRetired(X509Certificate ca, ClusterTrust trust) {
        try {
            return trust.isRetired(Certificate.parse(PemText.of(ca)));
        } catch (PkiException notAClusterCa) {
            return false;
        }
    }
}
