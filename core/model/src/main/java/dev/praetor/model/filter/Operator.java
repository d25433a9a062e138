package dev.praetor.model.filter;

/** The operator of a match expression. */
enum Operator {
    EQUAL("Equal", false),
    NOT_EQUAL("Not Equal", true),
    IN("In", false),
    NOT_IN("Not In", true),
    IS_EMPTY("Is Empty", true),
    IS_NOT_EMPTY("Is Not Empty", false),
    /** True for a missing key, as in Consul. */
    MATCHES("Matches", true),
    NOT_MATCHES("Not Matches", true);

    private final String title;
    private final boolean resultForMissingKey;

    Operator(String title, boolean resultForMissingKey) {
        this.title = title;
        this.resultForMissingKey = resultForMissingKey;
    }

    /** The name in errors. */
    String title() {
        return title;
    }

    /** The outcome when the selector leads through a key that a map does not have (semantics.md 15.6). */
    boolean resultForMissingKey() {
        return resultForMissingKey;
    }
}
