package dev.praetor.agent.acl;

import dev.praetor.protocol.auth.RemoteObserver;

/** Receives ACL events for metrics. Implementations must be thread-safe and fast. */
public interface AclObserver extends RemoteObserver {

    /** Ignores all events. */
    AclObserver NONE = new AclObserver() {};

    /**
     * Called when a server denies one of the agent's own requests.
     *
     * @param operation the operation's metric name, such as {@code service.registration} or
     *     {@code check.deregistration}
     */
    default void blocked(String operation) {}
}
