package dev.praetor.model.acl.rule;

/** The kind of access that a request needs on a resource. */
public enum Access {
    READ(Level.READ),
    /**
     * Keys only: reading all keys under a prefix, if the agent is configured to require more than {@link #READ} for
     * that.
     */
    LIST(Level.LIST),
    WRITE(Level.WRITE);

    /** The lowest level that grants this access. */
    private final Level needed;

    Access(Level needed) {
        this.needed = needed;
    }

    /** Returns the name used in requests and permission errors, such as {@code write}. */
    public String text() {
        return needed.text();
    }

    boolean isGrantedBy(Level level) {
        return level.compareTo(needed) >= 0;
    }
}
