package dev.praetor.agent.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.praetor.base.reply.Reply;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RoutesTest {

    @Test
    void mergesTheMethodsOfAPathAndRejectsASecondHandler() {
        Routes routes = new Routes();
        routes.get("/a/{name}", "").handler(_ -> Reply.of(Responses.TRUE));
        routes.put("/a/{name}", "").bodyLimit(5).handler(_ -> Reply.of(Responses.TRUE));

        assertThat(routes.find("/a/x")).returns("OPTIONS,GET,PUT", Route::allow).returns(5L, Route::bodyLimit);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> routes.put("/a/{name}/b", "").handler(_ -> Reply.of(Responses.FALSE)))
                .withMessage("PUT /a/ is registered twice");
    }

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
            routes.get(each, "").handler(request -> {
                throw new AssertionError("finding an endpoint must not call it");
            });
        }
        Route found = routes.find(path);
        assertThat(found == null ? null : found.pattern()).isEqualTo(pattern);
    }
}
