package dev.praetor.agent.stream;

import static dev.praetor.agent.stream.ViewEncodings.ENTRY_OVERHEAD;
import static dev.praetor.agent.stream.ViewEncodings.POPULAR_USES;
import static dev.praetor.agent.stream.ViewEncodings.SMALL_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ViewEncodingsTest {

    private static final int LARGE = SMALL_BYTES + 1;

    private long budget = 1 << 20;
    private long charged;
    private final ViewEncodings encodings = new ViewEncodings(this::charge);

    private boolean charge(long bytes) {
        boolean fits = charged + bytes <= budget;
        charged += fits ? bytes : 0;
        return fits;
    }

    private byte[] get(int length) {
        return encodings.get("json", () -> new byte[length]);
    }

    @Test
    void keepsASmallEncodingAtOnce() {
        assertThat(get(SMALL_BYTES)).isSameAs(get(SMALL_BYTES));
        assertThat(encodings.contains("json")).isTrue();
        assertThat(charged).isEqualTo(ENTRY_OVERHEAD + SMALL_BYTES);
    }

    @Test
    void sharesALargeEncodingButKeepsItOnlyOnceItIsPopular() {
        byte[] first = get(LARGE);
        for (int uses = 1; uses < POPULAR_USES; uses++) {
            assertThat(encodings.contains("json")).isFalse();
            assertThat(charged).isEqualTo(ENTRY_OVERHEAD);
            assertThat(get(LARGE)).isSameAs(first);
        }

        assertThat(encodings.contains("json")).isTrue();
        assertThat(get(LARGE)).isSameAs(first);
        assertThat(charged).isEqualTo(ENTRY_OVERHEAD + LARGE);
    }

    @Test
    void keepsNothingBeyondTheBudget() {
        budget = ENTRY_OVERHEAD;
        for (int uses = 0; uses <= POPULAR_USES; uses++) {
            assertThat(get(LARGE)).hasSize(LARGE);
        }
        assertThat(encodings.get("dns", () -> new byte[] {1})).containsExactly(1);
        assertThat(encodings.get("dns", () -> new byte[] {2})).containsExactly(2);

        assertThat(encodings.contains("json")).isFalse();
        assertThat(charged).isEqualTo(ENTRY_OVERHEAD);
    }
}
