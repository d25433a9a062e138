package dev.praetor.model.history;

import java.util.Locale;

/** What happened to an object. */
public enum HistoryOp {
    CREATE,
    UPDATE,
    DELETE;

    /** Returns the operation for an object that existed before it, after it, or both. */
    public static HistoryOp of(boolean existedBefore, boolean existsAfter) {
        if (!existedBefore) {
            return CREATE;
        }
        return existsAfter ? UPDATE : DELETE;
    }

    public boolean existedBefore() {
        return this != CREATE;
    }

    public boolean existsAfter() {
        return this != DELETE;
    }

    /** Returns the name in the HTTP API. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
