package dev.praetor.state.search;

import dev.praetor.model.acl.rule.AllowedNames;
import dev.praetor.state.table.Scope;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Skips hidden keys, a whole range at a time. Moves forward only. Used by one search. */
final class VisibleKeys {

    private static final byte[] SCOPE = Scope.LOCAL.prefix();

    private final AllowedNames allowed;

    /** The exclusive end of the current visible range; {@code null} if it is unbounded. */
    private byte @Nullable [] end = new byte[0];

    VisibleKeys(AllowedNames allowed) {
        this.allowed = allowed;
    }

    /** Returns the offset of the KV key within a row key. */
    static int nameStart() {
        return SCOPE.length;
    }

    /** As {@link Rows#visibleFrom}. */
    byte @Nullable [] from(byte[] row) {
        if (end == null || Arrays.compareUnsigned(row, end) < 0) {
            return row;
        }
        byte[] name = Arrays.copyOfRange(row, SCOPE.length, row.length);
        byte[] visible = allowed.firstAllowed(name);
        if (visible == null) {
            return null;
        }
        byte[] hidden = allowed.firstDenied(visible);
        end = hidden == null ? null : row(hidden);
        return Arrays.equals(visible, name) ? row : row(visible);
    }

    private static byte[] row(byte[] name) {
        byte[] row = Arrays.copyOf(SCOPE, SCOPE.length + name.length);
        System.arraycopy(name, 0, row, SCOPE.length, name.length);
        return row;
    }
}
