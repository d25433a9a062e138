package dev.praetor.model.wire;

/** Determines how JSON decoding treats unknown keys. */
public enum JsonMode {
    /** An unknown key is an error: {@code json: unknown field "X"}. */
    STRICT,
    /** An unknown key is skipped. */
    LENIENT
}
