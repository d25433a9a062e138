package dev.praetor.base.tls;

import dev.praetor.base.go.FileErrors;
import dev.praetor.base.pki.PemBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Loads trusted CA certificates from files ({@code ca_file}, {@code ca_path}). */
public final class CaCertificates {

    private CaCertificates() {}

    /**
     * Loads certificates from a PEM file or, if none is given, from all files under a directory.
     *
     * @param file may be empty
     * @param directory may be empty
     * @return an empty list if both are empty
     * @throws TlsException with Consul's message
     */
    public static List<X509Certificate> load(String file, String directory) throws TlsException {
        if (!file.isEmpty()) {
            return ofFile(PemFiles.path(file), file);
        }
        return directory.isEmpty() ? List.of() : ofDirectory(directory);
    }

    /**
     * Returns all certificates in a PEM file, possibly none.
     *
     * @throws TlsException with Go's message if the file cannot be read
     */
    public static List<X509Certificate> readFile(Path file) throws TlsException {
        return certificates(PemFiles.read(file, file.toString()));
    }

    private static List<X509Certificate> ofFile(Path path, String file) throws TlsException {
        byte[] content;
        try {
            content = PemFiles.read(path, file);
        } catch (TlsException e) {
            throw new TlsException("Error loading from " + file + ": " + e.getMessage(), e);
        }
        List<X509Certificate> found = certificates(content);
        if (found.isEmpty()) {
            // Do not quote the content, which may be a key.
            throw new TlsException("failed to parse PEM: no certificate in " + file);
        }
        return found;
    }

    private static List<X509Certificate> ofDirectory(String directory) throws TlsException {
        Path root = PemFiles.path(directory);
        if (!Files.exists(root)) {
            throw new TlsException("lstat " + directory + ": no such file or directory");
        }
        List<Path> files;
        try (Stream<Path> walk = Files.walk(root)) {
            files = walk.filter(each -> !Files.isDirectory(each)).sorted().toList();
        } catch (IOException e) {
            throw new TlsException("open " + directory + ": " + FileErrors.reason(e), e);
        }
        if (files.isEmpty()) {
            throw new TlsException("Error loading from CAPath: no CAs found");
        }
        List<X509Certificate> all = new ArrayList<>();
        for (Path each : files) {
            all.addAll(ofFile(each, each.toString()));
        }
        return all;
    }

    public static List<X509Certificate> certificates(byte[] content) {
        List<X509Certificate> found = new ArrayList<>();
        for (PemBlock block : PemBlock.all(content)) {
            if (block.isCertificate()) {
                try {
                    found.add(block.certificate());
                } catch (CertificateException e) {
                    // Skip it as Go does; the file's other certificates may be valid.
                }
            }
        }
        return found;
    }
}
