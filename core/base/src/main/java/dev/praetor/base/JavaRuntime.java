package dev.praetor.base;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;

/**
 * The Java runtime that Praetor runs on.
 *
 * @param sizedForClient whether the launcher chose the JVM options of a client agent
 */
public record JavaRuntime(Runtime.Version version, boolean sizedForClient) {

    /** The oldest release without a known vulnerability that affects Praetor. The package build reads the same file. */
    public static final Runtime.Version MINIMUM = readMinimum();

    /** The runtime of this process. */
    public static JavaRuntime current() {
        return new JavaRuntime(
                Runtime.version(), System.getProperty("praetor.role", "").equals("client"));
    }

    public boolean isPatched() {
        // Vendors add their own build numbers and suffixes.
        return Runtime.Version.parse(number()).compareTo(MINIMUM) >= 0;
    }

    /** For example {@code 25.0.5.1}. */
    public String number() {
        return version.version().stream().map(String::valueOf).collect(Collectors.joining("."));
    }

    private static Runtime.Version readMinimum() {
        try (InputStream in = requireNonNull(JavaRuntime.class.getResourceAsStream("minimum-java.txt"))) {
            return Runtime.Version.parse(new String(in.readAllBytes(), StandardCharsets.US_ASCII).strip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
