package dev.praetor.agent.local;

/** The source of a definition, which determines whether it is persisted and whether it may run scripts. */
public enum Origin {
    /** The agent's configuration. Not persisted, because the files are read again on restart. */
    CONFIG("local"),
    /** The HTTP API. Persisted until deregistered. */
    API("remote");

    private final String persistedName;

    Origin(String persistedName) {
        this.persistedName = persistedName;
    }

    /** Returns the name used in persisted files. */
    public String persistedName() {
        return persistedName;
    }

    public static Origin of(String persistedName) {
        return persistedName.equals(CONFIG.persistedName) ? CONFIG : API;
    }
}
