package dev.praetor.cli.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Compares with the output of {@code kv get -detailed} in Consul 1.21.4. */
class TabbedTextTest {

    private static String expand(String text) {
        return new String(TabbedText.expand(text.getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8);
    }

    @Test
    void leavesTextWithoutTabsAlone() {
        assertThat(expand("Value\ta b\n c\n")).isEqualTo("Value      a b\n c\n");
    }

    @Test
    void alignsColumnsOfAdjacentLines() {
        assertThat(expand("Session\t-\nValue\ta\tb\n1234567890\tc"))
                .isEqualTo("Session         -\nValue           a      b\n1234567890      c");
    }

    @Test
    void resetsColumnsAfterALineWithoutTabsOrAFormFeed() {
        assertThat(expand("Value\tx\nno\ny\u00fc\tz\n\tw")).isEqualTo("Value      x\nno\ny\u00fc      z\n        w");
        assertThat(expand("Value\tx\f\tw")).isEqualTo("Value      x\n      w");
    }
}
