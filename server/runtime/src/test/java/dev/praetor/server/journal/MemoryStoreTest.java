package dev.praetor.server.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.model.history.Author;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryOp;
import dev.praetor.model.history.HistoryRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests scans that overlap with writes, which reuse and shift the store's arrays. */
final class MemoryStoreTest {

    private static final Range ALL = Range.of(0, 1_000, false);

    private final MemoryStore store = new MemoryStore();
    private final List<HistoryRecord> seen = new ArrayList<>();

    private static List<HistoryRecord> records(long from, long to) {
        return LongStream.rangeClosed(from, to)
                .mapToObj(index -> new HistoryRecord(
                        index,
                        index,
                        HistoryKind.KEY,
                        Bytes.of("key"),
                        "",
                        "",
                        HistoryOp.CREATE,
                        Author.CLUSTER,
                        null,
                        Bytes.of("x".repeat((int) index))))
                .toList();
    }

    private void scanWhile(Runnable write) {
        store.scan(0, List.of(), ALL, record -> {
            if (seen.isEmpty()) {
                write.run();
            }
            return seen.add(record);
        });
    }

    @Test
    void aScanIsNotShiftedByOlderRecords() {
        store.add(0, records(50, 60));
        scanWhile(() -> store.add(0, records(1, 49)));
        assertThat(seen).isEqualTo(records(50, 60));

        seen.clear();
        store.scan(0, List.of(), ALL, seen::add);
        assertThat(seen).isEqualTo(records(1, 60));
    }

    @Test
    void aScanNeverSeesTheSegmentThatReusesItsArrays() {
        store.add(0, records(1, 10));
        scanWhile(() -> {
            store.drop(0);
            store.add(1, records(11, 30));
        });
        assertThat(seen).isEqualTo(records(1, 1));

        seen.clear();
        store.scan(1, List.of(), ALL, seen::add);
        assertThat(seen).isEqualTo(records(11, 30));
    }

    @Test
    void replacesARecordWithAShorterOrLongerOne() {
        List<HistoryRecord> expected = new ArrayList<>(records(1, 20));
        store.add(0, expected);
        expected.set(5, expected.get(5).erased());
        expected.set(6, expected.get(6).withAuthor(new Author("request", "accessor", "description", "address")));
        store.replace(0, expected.subList(5, 7));

        store.scan(0, List.of(), ALL, seen::add);
        assertThat(seen).isEqualTo(expected);
    }
}
