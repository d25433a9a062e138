package dev.praetor.cli.client;

import dev.praetor.base.go.FileErrors;
import dev.praetor.base.go.GoHostPort;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.tls.CaCertificates;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.TlsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * TLS settings from flags and environment variables. Any string may be empty.
 *
 * @param caFile a PEM file of CA certificates
 * @param caPath a directory of such files, used if there is no {@code caFile}
 * @param serverName overrides the host name for SNI and verification
 * @param verify whether to verify the agent's certificate
 */
record TlsSettings(
        String caFile, String caPath, String certificateFile, String keyFile, String serverName, boolean verify) {

    /**
     * Loads the certificate and key files.
     *
     * @throws ClientException with Consul's message
     */
    ClientTls load() throws ClientException {
        if (certificateFile.isEmpty() != keyFile.isEmpty()) {
            throw new ClientException("both client cert and client key must be provided");
        }
        try {
            Identity identity = certificateFile.isEmpty() ? null : Identity.load(certificateFile, keyFile);
            return new ClientTls(identity, trusted(), host(serverName), verify);
        } catch (TlsException e) {
            throw new ClientException(String.valueOf(e.getMessage()));
        }
    }

    /** Strips the port, if any, from a server name. */
    private static String host(String address) throws ClientException {
        if (address.lastIndexOf(':') <= address.lastIndexOf(']')) {
            return address;
        }
        try {
            return GoHostPort.split(address).host();
        } catch (GoParseException e) {
            throw new ClientException(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the configured CA certificates, or null if none are configured. */
    private @Nullable List<X509Certificate> trusted() throws ClientException {
        if (!caFile.isEmpty()) {
            return readCaFile(Path.of(caFile), "Error loading CA File: ");
        }
        return caPath.isEmpty() ? null : readCaDirectory(caPath);
    }

    private static List<X509Certificate> readCaFile(Path file, String context) throws ClientException {
        try {
            List<X509Certificate> found = CaCertificates.readFile(file);
            if (found.isEmpty()) {
                throw new ClientException(context + "Couldn't parse PEM in: " + file);
            }
            return found;
        } catch (TlsException e) {
            throw new ClientException(context + e.getMessage());
        }
    }

    /** Loads the certificates from all files under a directory. The result may be empty. */
    private static List<X509Certificate> readCaDirectory(String directory) throws ClientException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(Path.of(directory))) {
            files = all.filter(each -> !Files.isDirectory(each))
                    .map(Path::normalize)
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new ClientException("lstat " + directory + ": " + FileErrors.reason(e));
        }
        List<X509Certificate> trusted = new ArrayList<>();
        for (Path file : files) {
            trusted.addAll(readCaFile(file, "Error loading CA Path: "));
        }
        return trusted;
    }
}
