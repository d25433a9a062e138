package dev.praetor.client.core;

import dev.praetor.client.http.Address;
import dev.praetor.client.tls.TlsSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The environment variables that configure a client. They have the same meaning as for the CLI. */
final class Environment {
    /** The system property that overrides {@code CONSUL_HTTP_ADDR}. */
    static final String ADDRESSES = "praetor.addresses";

    private final Map<String, String> variables;
    private final String addresses;

    /** @param addresses the value of {@link #ADDRESSES}, or empty */
    Environment(Map<String, String> variables, String addresses) {
        this.variables = variables;
        this.addresses = addresses;
    }

    private String get(String name) {
        return variables.getOrDefault(name, "");
    }

    List<Address> addresses() {
        if (addresses.isBlank()) {
            return split(get("CONSUL_HTTP_ADDR").isEmpty() ? "127.0.0.1:8500" : get("CONSUL_HTTP_ADDR"))
                    .map(each -> parse(withScheme(each), "CONSUL_HTTP_ADDR"))
                    .toList();
        }
        // The test library reports here that it cannot name one server.
        if (addresses.startsWith("error: ")) {
            throw new IllegalArgumentException(ADDRESSES + " " + addresses);
        }
        return split(addresses)
                .map(each -> parse(each, "The system property " + ADDRESSES))
                .toList();
    }

    private static Stream<String> split(String list) {
        return Stream.of(list.split(",", -1)).map(String::strip);
    }

    private String withScheme(String address) {
        return flag("CONSUL_HTTP_SSL", false) && (address.startsWith("http://") || !address.contains("://"))
                ? "https://" + address.replaceFirst("^http://", "")
                : address;
    }

    private static Address parse(String address, String source) {
        try {
            return Address.parse(address);
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException(source + ": " + invalid.getMessage(), invalid);
        }
    }

    /** Reads the token file, which takes precedence unless it is empty. */
    String token() {
        String file = get("CONSUL_HTTP_TOKEN_FILE");
        String token = file.isEmpty() ? "" : readToken(Path.of(file));
        return token.isEmpty() ? get("CONSUL_HTTP_TOKEN") : token;
    }

    static String readToken(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException failure) {
            throw new IllegalArgumentException("Cannot read the token file " + file + ": " + failure, failure);
        }
    }

    /** Returns the value of the {@code Authorization} header, or an empty string for none. */
    String authorization() {
        String user = get("CONSUL_HTTP_AUTH");
        byte[] pair = (user.contains(":") ? user : user + ":").getBytes(StandardCharsets.UTF_8);
        return user.isEmpty() ? "" : "Basic " + Base64.getEncoder().encodeToString(pair);
    }

    TlsSettings tls() {
        String certificate = get("CONSUL_CLIENT_CERT");
        String key = get("CONSUL_CLIENT_KEY");
        if (certificate.isEmpty() != key.isEmpty()) {
            throw new IllegalArgumentException("CONSUL_CLIENT_CERT and CONSUL_CLIENT_KEY must be set together.");
        }
        return new TlsSettings(
                authorities(),
                certificate.isEmpty() ? null : Path.of(certificate),
                key.isEmpty() ? null : Path.of(key),
                get("CONSUL_TLS_SERVER_NAME").replaceFirst("^([^:]*):[0-9]+$", "$1"),
                flag("CONSUL_HTTP_SSL_VERIFY", true));
    }

    private List<Path> authorities() {
        String file = get("CONSUL_CACERT");
        String directory = get("CONSUL_CAPATH");
        if (!file.isEmpty() || directory.isEmpty()) {
            return file.isEmpty() ? List.of() : List.of(Path.of(file));
        }
        try (Stream<Path> tree = Files.walk(Path.of(directory), FileVisitOption.FOLLOW_LINKS)) {
            List<Path> files = tree.filter(Files::isRegularFile).toList();
            if (files.isEmpty()) {
                throw new IllegalArgumentException("CONSUL_CAPATH: " + directory + " contains no files.");
            }
            return files;
        } catch (IOException | UncheckedIOException failure) {
            throw new IllegalArgumentException("CONSUL_CAPATH: cannot read " + directory + ": " + failure, failure);
        }
    }

    private boolean flag(String name, boolean otherwise) {
        return switch (get(name)) {
            case "" -> otherwise;
            case "1", "t", "T", "true", "TRUE", "True" -> true;
            case "0", "f", "F", "false", "FALSE", "False" -> false;
            default -> {
                System.getLogger("dev.praetor.client")
                        .log(
                                System.Logger.Level.WARNING,
                                "ignoring " + name + ": expected true or false, got " + get(name));
                yield otherwise;
            }
        };
    }
}
