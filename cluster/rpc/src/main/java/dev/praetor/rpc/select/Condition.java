package dev.praetor.rpc.select;

/** What a server has shown, from worst to best. */
public enum Condition {
    SILENT,
    /** It serves stale reads, but may have lost the leader. */
    RESPONDS,
    /** It is in contact with the leader, and can forward to it. */
    USABLE;

    boolean isBetterThan(Condition other) {
        return compareTo(other) > 0;
    }
}
