package dev.praetor.agent.sync;

import dev.praetor.agent.local.Done;
import dev.praetor.base.reply.Reply;

/** Deregisters local services that were removed through the servers. */
public interface Deregistration {

    /**
     * Deregisters a service, unless it was registered after the given time.
     *
     * @param nanos a time on this agent's monotonic clock
     * @return a reply that succeeds once the change is on disk
     */
    Reply<Done> deregister(String serviceId, long nanos);
}
