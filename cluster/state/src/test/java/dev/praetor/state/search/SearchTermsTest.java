package dev.praetor.state.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class SearchTermsTest {

    private static boolean matches(String query, String value) {
        return new SearchTerms(query).match(List.of(SearchField.value(value.getBytes(StandardCharsets.UTF_8)))) != null;
    }

    @Test
    void matchesRegularExpressionsPerLineAndIgnoringCase() {
        assertThat(matches("/^jdbc/", "# db\nJDBC:h2")).isTrue();
        assertThat(matches("/^jdbc/", "url=jdbc:h2")).isFalse();
        assertThat(matches("h2 /pool = \\d+$/", "h2 pool = 5")).isTrue();
        assertThat(matches("h3 /pool = \\d+$/", "h2 pool = 5")).isFalse();
    }

    @Test
    void matchesPathsPhrasesAndInvalidExpressionsLiterally() {
        assertThat(matches("/a.c/bin/", "/abc/bin/")).isFalse();
        assertThat(matches("\"/a.c/\"", "/abc/")).isFalse();
        assertThat(matches("/a(/", "x/a(/y")).isTrue();
    }

    @Test
    void locatesAnExpressionInBytes() {
        assertThat(new SearchTerms("/b+/").find("äöbb".getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(4);
    }

    @Test
    void boundsTheWorkOfAnExpression() {
        assertThat(new SearchTerms("/a{50}/").cost()).isGreaterThan(50);
        assertThatThrownBy(() -> new SearchTerms("/a{500}/")).hasMessageContaining("too large");
    }
}
