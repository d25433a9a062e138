package dev.praetor.model.history;

import static org.assertj.core.api.Assertions.assertThat;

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
}
