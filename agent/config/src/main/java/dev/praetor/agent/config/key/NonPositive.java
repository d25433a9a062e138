package dev.praetor.agent.config.key;

/**
 * What a duration of zero or less means for a setting. A periodic timer with such an interval would fire in a busy loop,
 * so a setting with a positive default rejects these values unless its declaration says otherwise.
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
    /** The value is read as written, which is safe only if it is never used for a timer. */
    UNCHANGED
}
