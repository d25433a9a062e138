package dev.praetor.base.tls;

import dev.praetor.base.pki.PemBlock;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The CAs that the operating system trusts, found where Go's {@code crypto/x509} finds them. Files that are missing or
 * unreadable are skipped. Immutable; each call reads the files again.
 *
 * @param bundles PEM files, of which the first readable one is used
 * @param directories directories of PEM files, all of which are used
 */
public record SystemCas(List<String> bundles, List<String> directories) {

    /** Debian, Red Hat, SUSE, Alpine. */
    private static final List<String> BUNDLES = List.of(
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/tls/certs/ca-bundle.crt",
            "/etc/ssl/ca-bundle.pem",
            "/etc/pki/tls/cacert.pem",
            "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
            "/etc/ssl/cert.pem");

    private static final List<String> DIRECTORIES = List.of("/etc/ssl/certs", "/etc/pki/tls/certs");

    /** The default locations, unless {@code SSL_CERT_FILE} or the colon-separated {@code SSL_CERT_DIR} replace them. */
    public static SystemCas of(Map<String, String> environment) {
        String bundle = environment.getOrDefault("SSL_CERT_FILE", "");
        String directories = environment.getOrDefault("SSL_CERT_DIR", "");
        return new SystemCas(
                bundle.isEmpty() ? BUNDLES : List.of(bundle),
                directories.isEmpty() ? DIRECTORIES : List.of(directories.split(File.pathSeparator)));
    }

    /**
     * The system's CAs. The JDK's trust store is used only on a system that has none, or if the operator names it with
     * {@code -Djavax.net.ssl.trustStore}. Otherwise, removing a CA from the system would not remove the trust in it.
     */
    public List<X509Certificate> load() throws TlsException {
        List<X509Certificate> system = read();
        if (!system.isEmpty() && System.getProperty("javax.net.ssl.trustStore") == null) {
            return system;
        }
        return Stream.concat(system.stream(), ofJdk().stream()).distinct().toList();
    }

    private static List<X509Certificate> ofJdk() throws TlsException {
        return List.of(TlsContexts.trust(null).getAcceptedIssuers());
    }

    private List<X509Certificate> read() {
        // A CA usually appears in the bundle and twice in a directory; parse it once.
        Set<ByteBuffer> seen = new LinkedHashSet<>();
        List<X509Certificate> certificates = new ArrayList<>();
        for (String bundle : bundles) {
            try {
                add(PemFiles.read(bundle), seen, certificates);
                break;
            } catch (TlsException unreadable) {
                // Try the next location.
            }
        }
        for (String directory : directories) {
            for (Path file : files(directory)) {
                try {
                    add(Files.readAllBytes(file), seen, certificates);
                } catch (IOException unreadable) {
                    // One unreadable file must not hide the others.
                }
            }
        }
        return certificates;
    }

    private static List<Path> files(String directory) {
        if (directory.isEmpty()) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(Path.of(directory))) {
            return entries.filter(Files::isRegularFile).sorted().toList();
        } catch (IOException | UncheckedIOException | InvalidPathException unreadable) {
            return List.of();
        }
    }

    private static void add(byte[] content, Set<ByteBuffer> seen, List<X509Certificate> certificates) {
        for (PemBlock block : PemBlock.all(content)) {
            if (block.isCertificate() && seen.add(ByteBuffer.wrap(block.bytes()))) {
                try {
                    certificates.add(block.certificate());
                } catch (CertificateException malformed) {
                    // One malformed certificate must not hide the others.
                }
            }
        }
    }
}
