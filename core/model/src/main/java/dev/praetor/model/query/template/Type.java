package dev.praetor.model.query.template;

import java.util.Locale;

/** The type of a value. */
enum Type {
    /** A {@link Boolean}. */
    BOOL("Bool"),
    /** A {@link String}. */
    STRING("String"),
    /** A {@link Long}. */
    INT("Int"),
    /** A {@link Double}. */
    FLOAT("Float");

    private final String name;

    Type(String name) {
        this.name = name;
    }

    /** Returns the name used in most errors. */
    String goName() {
        return "Type" + name;
    }

    /** Returns the name used in errors about arguments and conditionals. */
    String description() {
        return "type " + name.toLowerCase(Locale.ROOT);
    }
}
