package dev.praetor.agent.local;

import dev.praetor.base.reply.Reply;

/** Syncs local changes to the catalog. */
public interface CatalogPush {

    /**
     * Succeeds once the current local state has been pushed, or the push has failed. Failed pushes are retried later,
     * so the caller need not handle them.
     */
    Reply<Done> push();

    /**
     * Like {@link #push}, but fails with {@link CatalogRejectedException} if the servers reject the registration or
     * removal of this check. As in Consul, an outage is no error: the change takes effect when the servers return.
     */
    default Reply<Done> pushCheck(String checkId) {
        return push();
    }
}
