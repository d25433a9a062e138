package dev.praetor.agent.config.key;

/**
 * What a duration of zero or less means for a setting. A timer that gets such a value unprepared fires in a busy loop,
 * so a setting with a positive default rejects it unless the declaration says otherwise.
 */
public enum NonPositive {
    /** Zero and negative values are errors. */
    REJECTED,
    /** The code that reads the setting gives zero a meaning. A negative value is an error. */
    ONLY_ZERO,
    /** The code that reads the setting gives zero a meaning. A negative value is read as zero. */
    ZERO,
    /** Zero and negative values are read as the default. */
    DEFAULT,
    /** The value reaches no timer, and is read as written. */
    UNCHANGED
}
