package dev.praetor.cli.format;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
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

    /** Measuring a cell allocates, so the allocated bytes show how often the cells are measured. */
    @Test
    void tenTimesTheRowsTakeTenTimesTheWork() {
        expand("loads\tthe classes");
        assertThat(allocatedFor(2_000)).isLessThan(20 * allocatedFor(200));
    }

    private static long allocatedFor(int rows) {
        String text = "service\tprimary\tv1\n".repeat(rows);
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        long before = threads.getCurrentThreadAllocatedBytes();
        expand(text);
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
