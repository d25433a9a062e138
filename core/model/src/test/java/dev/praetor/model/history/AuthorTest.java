package dev.praetor.model.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class AuthorTest {

    @Test
    void theNodeFollowsTheValuesThatEarlierReleasesRead() {
        HistoryRecord earlier = HistoryRecordCodec.ZERO.withAuthor(new Author("request", "id", "ci", "::1"));
        HistoryRecord record = earlier.withAuthor(new Author("request", "id", "ci", "::1", "c1"));
        byte[] encoded = HistoryRecordCodec.encode(record);
        assertThat(encoded).startsWith(HistoryRecordCodec.encode(earlier));
        assertThat(HistoryRecordCodec.decode(encoded)).isEqualTo(record);
    }

    @Test
    void theMessageFollowsTheNodeEvenIfThatIsEmpty() {
        for (String node : List.of("", "c1")) {
            HistoryRecord earlier = HistoryRecordCodec.ZERO.withAuthor(new Author("sync", "id", "ci", "::1", node));
            HistoryRecord record = earlier.withAuthor(earlier.author().withMessage("3f2a1c9"));
            byte[] encoded = HistoryRecordCodec.encode(record);
            assertThat(encoded).startsWith(HistoryRecordCodec.encode(earlier));
            assertThat(HistoryRecordCodec.decode(encoded)).isEqualTo(record);

            // Release 0.5.0 stops reading after the node.
            byte[] read = Arrays.copyOf(encoded, encoded.length - 1 - "3f2a1c9".length());
            assertThat(HistoryRecordCodec.decode(read)).isEqualTo(earlier);
        }
    }
}
