package dev.praetor.protocol.event;

/** The names of broadcast messages (wire-gossip.md section 9). */
public final class EventNames {

    /** The prefix of all Consul message names. */
    public static final String PREFIX = "consul:";

    /** The prefix of user event names. */
    public static final String USER_EVENT = "consul:event:";

    /** A new leader was elected. The payload is its node name. */
    public static final String NEW_LEADER = "consul:new-leader";

    /**
     * A removal or a maintenance order waits for a node. The payload is the node name. This is only a hint for that
     * node's agent to query the servers. Consul ignores names without its own prefix.
     */
    public static final String REMOVAL = "praetor:removal";

    /** A snapshot was restored, so every agent's catalog entries may be outdated. The payload is the leader's name. */
    public static final String RESTORE = "praetor:restore";

    private EventNames() {}
}
