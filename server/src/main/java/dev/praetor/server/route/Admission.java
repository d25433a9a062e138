package dev.praetor.server.route;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.server.auth.GuardedCalls;
import dev.praetor.server.auth.HeldRights;
import dev.praetor.server.auth.StreamTokens;
import java.util.function.Supplier;

/** Lets streams of changes begin, which any server answers from its own state as soon as it has heard of a leader. Any thread. */
public final class Admission {

    private static final QueryOptions STALE =
            new QueryOptionsBuilder().allowStale(true).build();

    private static final Routing<DCSpecificRequest> ROUTING = Routing.openRead();

    private final Placement placement;
    private final GuardedCalls guard;
    private final StreamTokens tokens;

    /** Creates an instance whose streams end when their token does. */
    public Admission(Placement placement, GuardedCalls guard, StreamTokens tokens) {
        this.tokens = tokens;
        this.placement = placement;
        this.guard = guard;
    }

    /**
     * Asks for the rights that a stream is sent under.
     *
     * @param datacenter whose state is wanted; empty for this one
     * @param end is told when the rights hold no longer, which may be before the reply is there
     * @return fails with {@link RpcException} when the stream is refused
     */
    public Reply<HeldRights> admit(String datacenter, String token, HeldRights.End end) {
        Supplier<Reply<HeldRights>> here = () -> tokens.hold(guard, token, end);
        DCSpecificRequest question = new DCSpecificRequest(datacenter, null, QuerySourceCodec.ZERO, "", STALE);
        return placement.answer(
                ROUTING, question, here, here, other -> Reply.failed(new RpcException(DatacenterCalls.NO_PATH)));
    }
}
