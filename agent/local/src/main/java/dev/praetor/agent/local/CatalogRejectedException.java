package dev.praetor.agent.local;

/** A change is in effect on the agent, but the servers have rejected it. */
public final class CatalogRejectedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public CatalogRejectedException(RejectedEntry rejected) {
        super(
                "The agent has made the change and keeps retrying, but discovery does not show it, because the servers"
                        + " rejected " + rejected.description() + ": " + rejected.reason(),
                null,
                false,
                false);
    }
}
