package dev.praetor.agent.dns.edge;

import dev.praetor.agent.dns.answer.Draft;
import dev.praetor.agent.dns.answer.Template;
import dev.praetor.agent.dns.message.DnsQuestion;
import dev.praetor.agent.dns.message.ResponseReader;
import dev.praetor.agent.dns.message.UnwritableException;
import dev.praetor.base.reply.Reply;

/** The result of resolving a query. */
sealed interface Resolved {

    /** Builds and encodes a local response. Fails if a record cannot be encoded. */
    static Reply<Resolved> encode(DnsQuestion question, DraftSupplier draftSupplier, boolean compress) {
        try {
            return Reply.of(new Local(Template.of(question, draftSupplier.draft(), compress), draftSupplier));
        } catch (UnwritableException e) {
            return Reply.failed(e);
        }
    }

    /** Returns whether this is a recursor's response with answers, or a truncated one that may have some. */
    default boolean relaysAnswers() {
        return this instanceof Relayed(byte[] message) && ResponseReader.isPositive(message);
    }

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
