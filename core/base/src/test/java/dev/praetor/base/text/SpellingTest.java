package dev.praetor.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class SpellingTest {

    private static final List<String> KNOWN = List.of("get", "put", "members", "retry_join", "retry_join_wan");

    @Test
    void toleratesOneTypoInShortNamesAndTwoInLongOnes() {
        assertThat(Spelling.nearest("ptu", KNOWN)).isEqualTo("put");
        assertThat(Spelling.nearest("gett", KNOWN)).isEqualTo("get");
        assertThat(Spelling.nearest("gone", KNOWN)).isNull();
        assertThat(Spelling.nearest("mambars", KNOWN)).isEqualTo("members");
        assertThat(Spelling.nearest("mambarz", KNOWN)).isNull();
    }

    @Test
    void ignoresCaseAndSeparators() {
        assertThat(Spelling.nearest("Retry-Join-WAN", KNOWN)).isEqualTo("retry_join_wan");
    }
}
