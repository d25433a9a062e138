package dev.praetor.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RoutesTest {

    @ParameterizedTest
    @CsvSource({
        "/a/, /a/",
        "/a/x, /a/",
        "/a/b, /a/b",
        "/a/bc, /a/",
        "/a/b/x, /a/",
        "/a/b/c, /a/",
        "/a/b/c/, /a/b/c/",
        "/a/b/c/x/y/z/, /a/b/c/",
        "/a//b/c/x, /a/",
        "/a,",
        "/x/a/,",
        "/,",
        "'',"
    })
    void findsTheExactPatternOrTheLongestPrefix(String path, String pattern) {
        Routes routes = new Routes();
        for (String each : List.of("/a/b/c/", "/a/", "/a/b")) {
            routes.route(each, List.of("GET"), request -> {
                throw new AssertionError("finding an endpoint must not call it");
            });
        }
        Route found = routes.find(path);
        assertThat(found == null ? null : found.pattern()).isEqualTo(pattern);
    }
}
