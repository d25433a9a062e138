package dev.praetor.cli.command.kv;

import dev.praetor.base.Bytes;
import dev.praetor.model.kv.DirEntry;
import org.jspecify.annotations.Nullable;

/**
 * One step of a sync's plan.
 *
 * @param key the full name
 * @param before null if the key is created
 * @param after null if the key is deleted
 */
record KeyChange(
        String key, @Nullable DirEntry before, @Nullable Bytes after) {

    /** Returns the operation as the history names it. */
    String op() {
        if (before == null) {
            return "create";
        }
        return after == null ? "delete" : "update";
    }

    /** Returns the line that introduces the change in a plan. */
    String heading() {
        String sign = switch (op()) {
            case "create" -> "+ ";
            case "delete" -> "- ";
            default -> "~ ";
        };
        return sign + KeyFiles.show(key);
    }

    Bytes oldValue() {
        return before == null ? Bytes.EMPTY : StoredKeys.valueOf(before);
    }

    Bytes newValue() {
        return after == null ? Bytes.EMPTY : after;
    }

    /** Returns the bytes that count against the limit of a sync. */
    long size() {
        return (long) Bytes.of(key).length() + newValue().length();
    }

    /** Like {@link #size}, for the write that undoes this change. */
    long undoSize() {
        return (long) Bytes.of(key).length() + oldValue().length();
    }
}
