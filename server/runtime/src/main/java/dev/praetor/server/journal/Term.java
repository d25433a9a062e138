package dev.praetor.server.journal;

import dev.praetor.base.Bytes;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.NameFilter;
import dev.praetor.state.history.Subjects;
import java.util.List;

/**
 * A search term by which a store may index records: an object's kind and name, or its node. A lookup may return extra
 * records, but never misses one that has the term.
 *
 * @param key the encoded term; no exact term's key is a prefix of another
 * @param exact false if the term stands for all names with a prefix
 */
record Term(Bytes key, boolean exact) {

    private static final int NODE = 0xff;
    private static final int DRAIN = 0xfe;

    /** In bytes. Longer names share the term of their prefix. */
    private static final int MAX_NAME = 200;

    /** Trials are rare and have many names, so they share one term. */
    static final Term TRIALS = of(HistoryKind.TRIAL.code(), Bytes.EMPTY, true);

    /** The starts and ends of drains, which are few among the records of checks. Stored blocks may lack it. */
    static final Term MAINTENANCE = of(DRAIN, Bytes.EMPTY, true);

    static Term name(HistoryKind kind, NameFilter names) {
        return kind == HistoryKind.TRIAL
                ? TRIALS
                : of(kind.code(), Subjects.normalize(kind, names.name()), !names.prefix());
    }

    static Term node(String node) {
        return of(NODE, Subjects.normalize(HistoryKind.NODE, Bytes.of(node)), true);
    }

    static List<Term> of(HistoryRecord record) {
        Term name = name(record.kind(), new NameFilter(record.name(), false));
        if (record.switchesMaintenance()) {
            return List.of(name, node(record.node()), MAINTENANCE);
        }
        return record.kind().isCatalog() ? List.of(name, node(record.node())) : List.of(name);
    }

    /** Returns the offset after the key of an exact term that starts at an offset. */
    static int end(byte[] bytes, int start) {
        int terminator = start + 1;
        while (bytes[terminator] != 0) {
            terminator++;
        }
        return terminator + 1;
    }

    /** Zero bytes in the name become ones, so that a zero can end it. */
    private static Term of(int type, Bytes name, boolean exact) {
        int length = Math.min(name.length(), MAX_NAME);
        byte[] key = new byte[1 + length + (exact ? 1 : 0)];
        key[0] = (byte) type;
        for (int position = 0; position < length; position++) {
            key[1 + position] = name.at(position) == 0 ? 1 : name.at(position);
        }
        return new Term(Bytes.wrap(key), exact);
    }
}
