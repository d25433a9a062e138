package dev.praetor.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TargetTest {

    @ParameterizedTest
    @CsvSource({
        "web 1, web%201",
        "a/b, a%2Fb",
        "a//b, a%2F%2Fb",
        "a/../b, a%2F..%2Fb",
        ".., %2E%2E",
        "., %2E",
        "10.0.0.1:8301, 10.0.0.1:8301",
        "a?b#c%20, a%3Fb%23c%2520",
        "büro, b%C3%BCro",
    })
    void escapesANameAsOnePathSegment(String name, String escaped) {
        assertThat(new Target("/v1/agent/service/deregister/", name))
                .hasToString("/v1/agent/service/deregister/" + escaped);
    }

    @Test
    void aKeyKeepsItsSlashes() {
        assertThat(new Target("/v1/kv/a b/c?").with("flags", "1")).hasToString("/v1/kv/a%20b/c%3F?flags=1");
        assertThat(new Target("/v1/kv/./a/../b")).hasToString("/v1/kv/./a/%2E%2E/b");
    }
}
