package dev.praetor.state.kv;

import dev.praetor.base.Bytes;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.operator.SystemMetadataEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.CommandChanges;
import dev.praetor.state.kept.KeptRecord;
import dev.praetor.state.kept.KeptTables;
import dev.praetor.state.system.SystemMetadata;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Transaction;
import dev.praetor.state.upgrade.ReplayRule;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The deadlines of keys with a TTL. Each is the system metadata entry {@code praetor/ttl/KEY} with the value
 * {@code MILLIS MODIFY_INDEX}, so both snapshot formats carry it, also through Consul. The key is in hexadecimal,
 * because it may be binary and Consul ignores case in the names of these entries.
 */
public final class Deadlines {

    private static final String PREFIX = "praetor/ttl/";
    private static final SystemMetadata.Family ENTRIES = new SystemMetadata.Family(PREFIX);

    private Deadlines() {}

    /** Returns the deadline of a stored key, or null if it is permanent. */
    public static @Nullable Deadline of(StateReader state, DirEntry entry) {
        Deadline deadline = get(state, entry.key());
        return deadline != null && deadline.appliesTo(entry) ? deadline : null;
    }

    /** Returns the stored deadline of a key, which may belong to an earlier version of it. */
    static @Nullable Deadline get(StateReader state, Bytes key) {
        return ENTRIES.existsIn(state) ? parse(SystemMetadata.get(state, name(key))) : null;
    }

    /** Returns all stored deadlines. */
    public static List<Deadline> all(StateReader state) {
        return SystemMetadata.withPrefix(state, PREFIX).stream()
                .map(Deadlines::parse)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Visits the deadlines that were removed and added, in order. A renewal is a removal and an addition. */
    public static void forEachChange(ChangeSet changes, Consumer<Deadline> removed, Consumer<Deadline> added) {
        changes.forEach(KeptTables.KEPT, change -> {
            visit(change.before(), removed);
            visit(change.after(), added);
        });
    }

    /** Returns the deadlines that a command removed or replaced. */
    public static List<Deadline> endedBy(CommandChanges command) {
        List<Deadline> ended = new ArrayList<>();
        command.forEach(KeptTables.KEPT, change -> visit(change.before(), ended::add));
        return ended;
    }

    private static void visit(@Nullable KeptRecord row, Consumer<Deadline> visitor) {
        Deadline deadline = row == null ? null : parse(ENTRIES.entryOf(row));
        if (deadline != null) {
            visitor.accept(deadline);
        }
    }

    static void put(Transaction transaction, Deadline deadline) {
        String value = deadline.millis() + " " + Long.toUnsignedString(deadline.modifyIndex());
        RaftIndex indexes = new RaftIndex(transaction.index(), transaction.index());
        SystemMetadata.put(transaction, new SystemMetadataEntry(name(deadline.key()), value, indexes));
    }

    static void remove(Transaction transaction, Bytes key) {
        SystemMetadata.remove(transaction, name(key));
    }

    /** Returns whether ordinary writes must update deadlines. */
    static boolean areMaintained(StateReader state) {
        return ENTRIES.existsIn(state) && ReplayRule.TTL.appliesTo(state);
    }

    private static String name(Bytes key) {
        return PREFIX + HexFormat.of().formatHex(key.array());
    }

    /** Returns null for a malformed entry, which only an edited snapshot can contain. */
    private static @Nullable Deadline parse(@Nullable SystemMetadataEntry entry) {
        int space = entry == null ? -1 : entry.value().indexOf(' ');
        if (entry == null || space < 0 || !entry.key().startsWith(PREFIX)) {
            return null;
        }
        try {
            return new Deadline(
                    Bytes.wrap(HexFormat.of().parseHex(entry.key().substring(PREFIX.length()))),
                    Long.parseLong(entry.value().substring(0, space)),
                    Long.parseUnsignedLong(entry.value().substring(space + 1)));
        } catch (IllegalArgumentException malformed) {
            return null;
        }
    }
}
