package dev.praetor.model.kv;

/** The limits of a rollback or sync, which changes many keys in one log entry. */
public final class BatchLimits {

    /** The number of keys that are written or deleted. */
    public static final int MAX_KEYS = 10_000;

    /** The size of their names and new values, in bytes. */
    public static final int MAX_BYTES = 8 << 20;

    /** The limits as error messages name them. */
    public static final String TEXT = MAX_KEYS + " keys and " + MAX_BYTES + " bytes";

    private BatchLimits() {}
}
