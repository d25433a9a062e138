package dev.praetor.agent.stream;

import static dev.praetor.agent.stream.ViewEncodings.ENTRY_OVERHEAD;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ViewEncodingsTest {

    private static final int LARGE = 50_000;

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
    void keepsAnEncodingFromItsSecondUse() {
        byte[] first = get(LARGE);
        assertThat(charged).isEqualTo(ENTRY_OVERHEAD);
        assertThat(get(LARGE)).isSameAs(first);
        assertThat(encodings.contains("json")).isTrue();
        assertThat(charged).isEqualTo(ENTRY_OVERHEAD + LARGE);
    }

    @Test
    void sharesAnEncodingInUseButKeepsNothingBeyondTheBudget() {
        budget = ENTRY_OVERHEAD;
        assertThat(get(LARGE)).hasSize(LARGE).isSameAs(get(LARGE));
        assertThat(encodings.get("dns", () -> new byte[] {1})).containsExactly(1);
        assertThat(encodings.get("dns", () -> new byte[] {2})).containsExactly(2);

        assertThat(encodings.contains("json")).isFalse();
        assertThat(charged).isEqualTo(ENTRY_OVERHEAD);
    }
}
