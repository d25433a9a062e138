package dev.praetor.model.filter;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The estimate covers what a regular expression compiles to, and stays small for ordinary filters. */
class FilterSizeTest {

    @ParameterizedTest
    @ValueSource(strings = {"a{900}", "(abc){2,1000}", "((a{10}){10}){10}", "\\pL\\pN", "[0-9]{1,3}", "web"})
    void coversTheStatesOfAPattern(String pattern) {
        long states = Math.max(GoRegexp.compile(pattern).size(), RegexpBounds.check(pattern));

        assertThat(FilterSize.of("Node matches `" + pattern + "`")).isGreaterThan(50 * states);
    }

    @Test
    void coversRepetitionsHiddenByEscapes() {
        assertThat(FilterSize.of("Node matches \"a\\x7b900}\"")).isGreaterThan(50 * 900);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "Meta.shard == \"{900}\"", "Node matches `^web-\\d+\\.`", "Node matches `^web-[0-9]{1,3}$`"})
    void ordinaryFiltersAreSmall(String filter) {
        assertThat(FilterSize.of(filter)).isLessThan(16 * 1024);
    }
}
