package dev.praetor.agent.local;

/** The source of a definition, which determines whether it is persisted and whether it may run scripts. */
public enum Origin {
    /** The agent's configuration. Not persisted, because the files are read again on restart. */
    CONFIG("local"),
    /** The HTTP API. Persisted until deregistered. */
    API("remote");

    private final String word;

    Origin(String word) {
        this.word = word;
    }

    /** Returns the name used in persisted files. */
    public String word() {
        return word;
    }

    public static Origin of(String word) {
        return word.equals(CONFIG.word) ? CONFIG : API;
    }
}
