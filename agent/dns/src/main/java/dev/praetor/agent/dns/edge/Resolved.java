package dev.praetor.agent.dns.edge;

import dev.praetor.agent.dns.answer.Draft;
import dev.praetor.agent.dns.answer.Template;
import dev.praetor.agent.dns.message.UnwritableException;

/** The result of resolving a query. */
sealed interface Resolved {

    /**
     * A locally built response.
     *
     * @param draftSupplier rebuilds the response, for messages too long to reorder in place
     * @param forSubnet whether the response depends on the client's subnet
     */
    record Local(Template template, DraftSupplier draftSupplier, boolean forSubnet) implements Resolved {

        /** Creates a response that is valid for all clients. */
        Local(Template template, DraftSupplier draftSupplier) {
            this(template, draftSupplier, false);
        }
    }

    /** An upstream response, to be relayed with the client's ID. */
    record Relayed(byte[] message) implements Resolved {}

    /** Rebuilds a response. */
    @FunctionalInterface
    interface DraftSupplier {
        Draft draft() throws UnwritableException;
    }
}
