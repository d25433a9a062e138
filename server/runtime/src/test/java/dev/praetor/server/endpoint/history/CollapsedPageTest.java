package dev.praetor.server.endpoint.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.build.Seed;
import dev.praetor.model.history.Author;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryOp;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.Repeats;
import dev.praetor.server.journal.JournalView;
import dev.praetor.server.journal.Position;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CollapsedPageTest {

    private static final Author PERSON = new Author(Author.REQUEST, "person", "", "");

    /** Oldest first. A record's index is its position. */
    private final List<HistoryRecord> journal = new ArrayList<>();

    private long now;

    private void write(String key, Author author, long millisLater, @Nullable Bytes value) {
        now += millisLater;
        journal.add(new HistoryRecord(
                journal.size(), now, HistoryKind.KEY, Bytes.of(key), "", "", HistoryOp.UPDATE, author, null, value));
    }

    private void write(String key, int times) {
        for (int count = 0; count < times; count++) {
            write(key, Author.UNKNOWN, 500, null);
        }
    }

    private JournalView.Page batch(@Nullable Position after, int limit) {
        int end = after == null ? journal.size() : (int) after.index();
        int start = Math.max(0, end - limit);
        return new JournalView.Page(
                journal.subList(start, end).reversed(), start == 0 ? null : Position.of(journal.get(start)));
    }

    private CollapsedPage read(@Nullable Position after, int limit) {
        return CollapsedPage.read(this::batch, after, limit);
    }

    @Test
    void aKeyThatIsWrittenTwiceASecondForAnHourHidesNothing() {
        write("setting", 1);
        write("traffic", 7200);

        CollapsedPage page = read(null, 5);

        assertThat(page.page().records())
                .extracting(record -> record.name().utf8())
                .containsExactly("traffic", "traffic", "traffic", "setting");
        assertThat(page.repeats()).containsExactly(new Repeats(2, 7197, 1000));
        assertThat(page.page().next()).isNull();
    }

    @Test
    void anotherAuthorOrAPauseStartsAnotherSeries() {
        write("a", 4);
        now += CollapsedPage.MAX_GAP.toMillis();
        write("a", 3);
        write("a", PERSON, 1, null);
        write("a", 5);

        CollapsedPage page = read(null, 100);

        assertThat(page.page().records())
                .extracting(HistoryRecord::index)
                .containsExactly(12L, 11L, 10L, 7L, 3L, 2L, 1L);
        assertThat(page.repeats()).extracting(Repeats::count).containsExactly(5, 1);
    }

    @Test
    void repeatedSyncsListAllTheirKeys() {
        for (int count = 0; count < 5; count++) {
            write("version", PERSON.withCause(Author.SYNC), 1000, null);
            write("setting-" + count, PERSON.withCause(Author.SYNC), 0, null);
        }

        CollapsedPage page = read(null, 100);

        assertThat(page.page().records()).isEqualTo(journal.reversed());
        assertThat(page.repeats()).isEmpty();
    }

    @Test
    void aPageEndsAtItsLimitOfRecordsOrBytes() {
        write("a", CollapsedPage.MAX_RECORDS_READ + 10);
        assertThat(read(null, 100).page().next()).isEqualTo(Position.of(journal.get(10)));

        Bytes large = Bytes.wrap(new byte[CollapsedPage.MAX_BYTES_READ / 128]);
        for (int count = 0; count < 200; count++) {
            write("b", Author.UNKNOWN, 1, large);
        }
        assertThat(read(null, 100).page().next()).isEqualTo(Position.of(journal.get(journal.size() - 128)));
    }

    @Test
    void thePagesListOrCountEveryRecordExactlyOnce() {
        Random random = new Random(Seed.VALUE);
        Map<Bytes, Integer> expected = new HashMap<>();
        for (int count = 0; count < 3000; count++) {
            write(
                    "k" + random.nextInt(1 + random.nextInt(8)),
                    random.nextInt(20) == 0 ? PERSON : Author.UNKNOWN,
                    random.nextInt(60_000),
                    null);
            expected.merge(journal.getLast().name(), 1, Integer::sum);
        }

        Map<Bytes, Integer> found = new HashMap<>();
        Position after = null;
        do {
            int limit = 1 + random.nextInt(60);
            CollapsedPage page = read(after, limit);
            List<HistoryRecord> records = page.page().records();
            assertThat(records).hasSizeBetween(1, limit);
            records.forEach(record -> found.merge(record.name(), 1, Integer::sum));
            page.repeats()
                    .forEach(each -> found.merge(records.get(each.position()).name(), each.count(), Integer::sum));
            after = page.page().next();
        } while (after != null);

        assertThat(found).isEqualTo(expected);
    }
}
