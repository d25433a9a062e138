package dev.praetor.model.connect;

/** CA errors that have an error code. */
public final class CaErrors {

    public static final String DISABLED = "Connect must be enabled in order to use this endpoint";
    public static final String RATE_LIMITED = "Rate limit reached, try again later";
    public static final String NOT_INITIALIZED = "CA has not finished initializing";
    public static final String STATE_READ_ONLY = "CA Provider State is read-only";

    private CaErrors() {}
}
