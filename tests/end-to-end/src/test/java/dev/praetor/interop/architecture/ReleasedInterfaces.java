package dev.praetor.interop.architecture;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Reads {@code released/interfaces.txt}, which lists the commands, flags, Java API and Spring properties that the
 * previous release's manual shows, with the types that those use.
 */
final class ReleasedInterfaces {

    private static final String RESOURCE = "/released/interfaces.txt";

    /** These types cannot be loaded without Spring, so the starter's {@code ReleasedApiTest} checks them. */
    private static final String NEEDS_SPRING =
            "\\w+ dev.praetor.spring.(LoadBalancingInterceptor|PraetorAutoConfiguration).*";

    private ReleasedInterfaces() {}

    /** Returns the entries of a kind, which is the first word of their line. */
    static List<String> list(String kind) {
        try (InputStream in = requireNonNull(ReleasedInterfaces.class.getResourceAsStream(RESOURCE), RESOURCE)) {
            List<String> entries = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(kind + " ") && !line.matches(NEEDS_SPRING))
                    .map(line -> line.substring(kind.length() + 1))
                    .toList();
            assertThat(entries).as("%s entries in %s", kind, RESOURCE).isNotEmpty();
            return entries;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
