package dev.praetor.server.agentless;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LatestOutputTest {

    /** Takes 4,000 bytes. */
    private static final String LONG = "x".repeat(3960);

    private static final String TRUNCATED =
            "x".repeat(128) + "... (truncated: the server's memory for check outputs is full)";

    private final OutputMemory memory = new OutputMemory(16_000);

    private LatestOutput report(String text, boolean statusChanged) {
        LatestOutput output = new LatestOutput(memory);
        output.set(text, statusChanged);
        return output;
    }

    private List<LatestOutput> report(int checks, boolean statusChanged) {
        return Stream.generate(() -> report(LONG, statusChanged)).limit(checks).toList();
    }

    @Test
    void routineOutputsAreTruncatedAndThenDroppedButLeaveRoomForAFailure() {
        List<String> texts = report(100, false).stream().map(LatestOutput::text).toList();

        assertThat(texts.subList(0, 2)).containsOnly(LONG);
        assertThat(texts.subList(2, 19)).containsOnly(TRUNCATED);
        assertThat(texts.subList(19, 100)).containsOnly(OutputMemory.DROPPED);
        assertThat(report(LONG, true).text()).isEqualTo(LONG);
    }

    @Test
    void theOutputOfAChangeIsNeverDropped() {
        assertThat(report(100, true).subList(4, 100))
                .extracting(LatestOutput::text)
                .containsOnly(TRUNCATED);
    }

    @Test
    void writtenReplacedAndRemovedOutputsReturnTheirMemory() {
        List<LatestOutput> outputs = report(4, true);
        String stored = "x".repeat(LONG.length());
        outputs.get(0).rowChanged(stored);
        outputs.get(1).set("", false);
        outputs.get(2).release();
        outputs.get(3).share("from another writer");

        assertThat(outputs.get(0).text()).isSameAs(stored);
        assertThat(report(3, false)).extracting(LatestOutput::text).containsExactly(LONG, LONG, TRUNCATED);
    }

    @Test
    void anOutputCountsOnceItsRowNoLongerHasIt() {
        report(2, false);
        LatestOutput output = new LatestOutput(memory);
        output.share(LONG);
        output.rowChanged("overwritten");

        assertThat(output.text()).isEqualTo(TRUNCATED);
    }
}
