package dev.praetor.agent.config.key;

/** How a setting relates to the same setting on the other servers of a datacenter. */
public enum Scope {
    /** Describes one agent, and may differ between servers. */
    LOCAL,

    /**
     * Stored in the cluster. One value applies whichever server leads, and a server whose files omit the setting
     * inherits it.
     */
    CLUSTER,

    /**
     * Read from each server's own files, although a difference would make the cluster's behavior depend on the server
     * that leads or receives a request. {@code doctor} compares these settings.
     */
    AGREE,

    /** Provides the initial value of something that the cluster then stores, and that a command changes. */
    SEED
}
