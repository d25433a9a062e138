package dev.praetor.cli.command.kv;

import dev.praetor.base.Bytes;
import dev.praetor.model.kv.DirEntry;
import java.util.List;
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

    /** Returns the changed lines of an update, without secrets. */
    List<String> diff() {
        return before == null || after == null ? List.of() : ValueDiff.lines(key, StoredKeys.valueOf(before), after);
    }

    /** Returns the bytes that count against the limit of a sync. */
    long size() {
        return (long) Bytes.of(key).length() + (after == null ? 0 : after.length());
    }

    /** Like {@link #size}, for the write that undoes this change. */
    long undoSize() {
        return (long) Bytes.of(key).length()
                + (before == null ? 0 : StoredKeys.valueOf(before).length());
    }
}
