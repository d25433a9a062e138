package dev.praetor.migration.plan;

/** A failure that strikes just before an operation of Praetor's leader. */
enum Fault {
    NONE,
    PRAETOR_CRASH,
    /** The leader loses its term without noticing, and keeps sending to Consul. */
    PRAETOR_DEPOSED,
    /** Likewise, but it stops for a while first. */
    PRAETOR_FROZEN,
    CONSUL_LEADER_CRASH,
    CONSUL_CRASH,
    CONSUL_OUTAGE,
    CONSUL_ISOLATED,
    CLUSTERS_PARTITIONED,
    /** Praetor reaches only one Consul server. */
    MAJORITY_UNREACHABLE,
    REQUEST_LOST,
    /** The operation fails, but takes effect. */
    RESPONSE_LOST,
    /** The operation fails, and a message takes effect much later. */
    REQUEST_DELAYED,
    STRAY_TIMEOUT_NOW,
    /** The messages that carry Consul's log to Praetor are lost or late. */
    LOG_DISRUPTED,
    /** Consul accepts a write that Praetor cannot replay. */
    UNTRANSLATED_ENTRY
}
