package dev.praetor.model.history;

import dev.praetor.base.Bytes;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.wire.Unsigned;
import org.jspecify.annotations.Nullable;

/**
 * The change that one command made to one object.
 *
 * @param index the index of the command
 * @param millis the leader's time, in epoch milliseconds; lower than that of an earlier record only if a clock was wrong
 * @param name the key, node name, service name, {@code KIND/NAME} of a config entry, token accessor, binding rule ID,
 *     name of another ACL object, or prefix of a trial; empty for a node check
 * @param node the node of a catalog object, otherwise empty
 * @param id the ID of a service instance, check, policy, role or trial; for a restore, the last index before it;
 *     otherwise empty
 * @param before the object as {@link HistoryObjects} encodes it; null if it did not exist or was erased
 * @param after like {@code before}
 */
public record HistoryRecord(
        @Unsigned long index,
        long millis,
        HistoryKind kind,
        Bytes name,
        String node,
        String id,
        HistoryOp op,
        Author author,
        @Nullable Bytes before,
        @Nullable Bytes after) {

    /** An upper estimate of the heap or disk space for a record's fixed parts, in bytes. */
    private static final int OVERHEAD = 192;

    /** Whether the object existed before the change but that version was erased. */
    public boolean isBeforeErased() {
        return before == null && op.existedBefore();
    }

    /** Whether this is the start or the end of maintenance mode. Its check is also updated when its instance is. */
    public boolean switchesMaintenance() {
        return kind == HistoryKind.CHECK && op != HistoryOp.UPDATE && HealthCheck.isMaintenance(id);
    }

    /** Returns a copy without the object's versions. A catalog object keeps its outline, which past reads need. */
    public HistoryRecord erased() {
        return withVersions(HistoryObjects.outline(kind, before), HistoryObjects.outline(kind, after));
    }

    public HistoryRecord withVersions(@Nullable Bytes newBefore, @Nullable Bytes newAfter) {
        return new HistoryRecord(index, millis, kind, name, node, id, op, author, newBefore, newAfter);
    }

    public HistoryRecord withAuthor(Author newAuthor) {
        return new HistoryRecord(index, millis, kind, name, node, id, op, newAuthor, before, after);
    }

    /**
     * Returns the net effect of an earlier change to the same object and this one; null if it never existed outside
     * them.
     */
    public @Nullable HistoryRecord since(HistoryRecord first) {
        if (!first.op.existedBefore() && !op.existsAfter()) {
            return null;
        }
        HistoryOp net = HistoryOp.of(first.op.existedBefore(), op.existsAfter());
        return new HistoryRecord(index, millis, kind, name, node, id, net, author, first.before, after);
    }

    /** Returns the number of bytes that count against {@code history.max_bytes}. */
    public int size() {
        return OVERHEAD
                + name.length()
                + node.length()
                + id.length()
                + author.accessorId().length()
                + author.description().length()
                + author.message().length()
                + (before == null ? 0 : before.length())
                + (after == null ? 0 : after.length());
    }
}
