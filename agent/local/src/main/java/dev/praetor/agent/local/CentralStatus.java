package dev.praetor.agent.local;

/** Whether central configuration has been merged into a local service. */
public enum CentralStatus {
    /** The service does not use central configuration. */
    UNUSED,
    /** The first response is outstanding. The service is not synced, so that the catalog keeps its merged version. */
    PENDING,
    /** The servers could not be queried. The service is synced as defined. */
    UNAVAILABLE,
    MERGED;

    /** Returns whether the service's proxy settings are known. */
    boolean isComplete() {
        return this == UNUSED || this == MERGED;
    }
}
