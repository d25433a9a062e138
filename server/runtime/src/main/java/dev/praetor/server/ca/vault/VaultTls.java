package dev.praetor.server.ca.vault;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.tls.CaCertificates;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.ServerTrust;
import dev.praetor.base.tls.SystemCas;
import dev.praetor.base.tls.TlsContexts;
import dev.praetor.base.tls.TlsException;
import dev.praetor.base.tls.TrustAll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;

/** Loads the TLS files for connections to Vault. Blocking. */
final class VaultTls {

    private static final int MAX_CA_FILES = 4096;
    private static final int MAX_CA_BYTES = 4 << 20;

    private VaultTls() {}

    static SSLSocketFactory sockets(VaultSettings.Tls tls) throws IOException {
        try {
            Identity identity = tls.certFile().isEmpty() ? null : Identity.load(tls.certFile(), tls.keyFile());
            return TlsContexts.with(identity, tls.skipVerify() ? new TrustAll() : ServerTrust.of(trusted(tls)))
                    .getSocketFactory();
        } catch (TlsException unusable) {
            throw new IOException("cannot configure TLS for Vault: " + unusable.getMessage(), unusable);
        }
    }

    private static List<X509Certificate> trusted(VaultSettings.Tls tls) throws TlsException {
        if (tls.caFile().isEmpty() && !tls.caPem().isEmpty()) {
            List<X509Certificate> inline =
                    CaCertificates.certificates(tls.caPem().getBytes(StandardCharsets.UTF_8));
            if (inline.isEmpty()) {
                throw new TlsException("VAULT_CACERT_BYTES contains no PEM certificate");
            }
            return inline;
        }
        String path = tls.caFile().isEmpty() ? tls.caPath() : tls.caFile();
        if (path.isEmpty()) {
            return SystemCas.of(System.getenv()).load();
        }
        List<X509Certificate> found = certificates(path);
        if (found.isEmpty()) {
            throw new TlsException("cannot load CA certificates from " + GoQuote.quote(path)
                    + ": expected readable PEM files, at most " + MAX_CA_FILES + " files and " + MAX_CA_BYTES
                    + " bytes");
        }
        return found;
    }

    /** An API caller may have chosen the path, so reading is bounded and all failures look alike: an empty list. */
    private static List<X509Certificate> certificates(String path) {
        try (Stream<Path> walk = Files.walk(Path.of(path), FileVisitOption.FOLLOW_LINKS)) {
            List<Path> entries = walk.limit(MAX_CA_FILES + 1).toList();
            List<X509Certificate> found = new ArrayList<>();
            long total = 0;
            for (Path entry : entries) {
                // Devices, pipes and the files in /proc may never end.
                long size = Files.isRegularFile(entry) ? Files.size(entry) : 0;
                total += size;
                if (total > MAX_CA_BYTES || entries.size() > MAX_CA_FILES) {
                    return List.of();
                }
                if (size > 0) {
                    found.addAll(CaCertificates.readFile(entry));
                }
            }
            return List.copyOf(found);
        } catch (IOException | UncheckedIOException | InvalidPathException | TlsException unusable) {
            return List.of();
        }
    }
}
