package dev.praetor.agent.dns.edge;

import dev.praetor.agent.dns.answer.Draft;
import dev.praetor.agent.dns.answer.Template;
import dev.praetor.agent.dns.message.UnwritableException;

/** The result of resolving a query. */
sealed interface Resolved {

    /**
     * A locally built response.
     *
     * @param again rebuilds the response, for messages too long to reorder in place
     * @param forSubnet whether the response depends on the client's subnet
     */
    record Ours(Template template, Again again, boolean forSubnet) implements Resolved {

        /** Creates a response that is valid for all clients. */
        Ours(Template template, Again again) {
            this(template, again, false);
        }
    }

    /** An upstream response, to be relayed with the client's ID. */
    record Theirs(byte[] message) implements Resolved {}

    /** Rebuilds a response. */
    @FunctionalInterface
    interface Again {
        Draft draft() throws UnwritableException;
    }
}
