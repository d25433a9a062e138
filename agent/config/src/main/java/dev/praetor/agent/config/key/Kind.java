package dev.praetor.agent.config.key;

/** The kinds of values that a configuration key may have. */
public enum Kind {
    BOOL,
    STRING,
    INT,
    UINT,
    FLOAT,

    /** A Go duration string. */
    DURATION,

    /** A list of strings. */
    STRINGS,
    /** A list of integers. */
    INTS,

    /** A map of strings. */
    MAP,

    /** A map of string lists. */
    LISTS,

    /** A free-form object. */
    ANY,

    /** A list of free-form objects. */
    ANYTHINGS,
    /** A list of config entries, kept as parsed. */
    ENTRIES,

    /** An object with known keys. */
    OBJECT,

    /** A list of such objects. */
    OBJECTS,

    /** A map of such objects. */
    OBJECT_MAP
}
