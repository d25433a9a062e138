package dev.praetor.migration.replay;

import java.io.IOException;

/** An entry of Consul's log cannot be replayed. Only a newer snapshot gets past it. */
public final class UntranslatedException extends IOException {
    private static final long serialVersionUID = 1;

    private final long index;
    private final String command;

    public UntranslatedException(long index, String command) {
        super("cannot replay entry " + index + " of Consul's log: " + command);
        this.index = index;
        this.command = command;
    }

    public long index() {
        return index;
    }

    /** Describes the entry, without its data. */
    public String command() {
        return command;
    }
}
