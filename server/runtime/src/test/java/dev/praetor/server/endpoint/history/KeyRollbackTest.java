package dev.praetor.server.endpoint.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.model.history.Author;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryObjects;
import dev.praetor.model.history.HistoryOp;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.state.history.Rewind;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyRollbackTest {

    @Test
    void anExpiredVersionWasTemporaryEvenIfItsRecordLacksTheMark() {
        Bytes key = Bytes.of("maintenance");
        Bytes unmarked = HistoryObjects.encode(new DirEntryBuilder().key(key).build());

        assertThat(List.of(Author.TTL, Author.CLUSTER))
                .filteredOn(author -> KeyRollback.wasTemporary(
                        Rewind.essentials(new HistoryRecord(
                                2, 0, HistoryKind.KEY, key, "", "", HistoryOp.DELETE, author, unmarked, null)),
                        null))
                .containsExactly(Author.TTL);
    }
}
