package dev.praetor.agent.local;

import dev.praetor.base.reply.Reply;

/** Syncs local changes to the catalog. */
public interface CatalogPush {

    /**
     * Succeeds once the current local state has been pushed, or the push has failed. Failed pushes are retried later,
     * so the caller need not handle them.
     */
    Reply<Done> push();
}
