package dev.praetor.migration.replay;

import dev.praetor.base.Bytes;

/**
 * An entry of Consul's Raft log.
 *
 * @param type the Raft library's entry type
 * @param data for a command, its type byte and request; it may hold secrets
 * @param extensions marks a chunk of a large command, or a checkpoint of the log verifier
 */
public record LogEntry(long index, long term, int type, Bytes data, Bytes extensions) {
    public static final int COMMAND = 0;
    public static final int NOOP = 1;
    public static final int BARRIER = 4;
    public static final int CONFIGURATION = 5;

    @Override
    public String toString() {
        return "LogEntry[index=" + index + ", term=" + term + ", type=" + type + "]";
    }
}
