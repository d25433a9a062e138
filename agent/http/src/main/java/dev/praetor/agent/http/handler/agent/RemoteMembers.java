package dev.praetor.agent.http.handler.agent;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.cluster.ForceLeave;
import dev.praetor.gossip.cluster.ListedMembers;
import dev.praetor.gossip.cluster.NoGossipTag;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.gossip.cluster.StoredAgentsTag;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.heartbeat.ForceLeaveRequest;
import dev.praetor.model.heartbeat.ListedMember;
import dev.praetor.model.heartbeat.MemberPage;
import dev.praetor.model.heartbeat.MemberPageRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.HeartbeatMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.TimeLimit;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reaches the members that this agent's LAN pool lacks, through a server: the agents without gossip, and on such an agent
 * also the gossiping ones. It keeps nothing, so an agent's memory does not grow with the fleet. Thread-safe.
 *
 * @param executor processes the pages
 */
public record RemoteMembers(Router router, Timers timers, Executor executor) {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    /** {@code members} is an operator's first command in an outage, so it must not wait for the RPC hold timeout. */
    static final Duration PAGE_TIMEOUT = Duration.ofSeconds(3);

    /**
     * How a listing ended.
     *
     * @param filtered whether ACLs hid a member
     * @param incomplete {@code unreachable} or {@code denied} if members may be missing; otherwise empty
     */
    record Listing(boolean filtered, String incomplete) {
        static final Listing COMPLETE = new Listing(false, "");
    }

    /** Returns whether there may be members besides those of a pool. */
    static boolean exist(Member self, List<Member> pool) {
        return NoGossipTag.isSet(self)
                || pool.stream().anyMatch(each -> each.status() != MemberStatus.LEFT && StoredAgentsTag.isSet(each));
    }

    /** Passes each member that the token can read to a consumer, one at a time. Fails only if the consumer does. */
    Reply<Listing> list(Pool lan, String token, Caller caller, Consumer<Member> consumer) {
        if (lan.members().stream().noneMatch(each -> isServer(each) && each.status() == MemberStatus.ALIVE)) {
            return Reply.of(new Listing(false, "unreachable"));
        }
        QueryOptions options = new QueryOptionsBuilder().token(token).build();
        return read(new MemberPageRequest("", "", NoGossipTag.isSet(lan.self()), options), caller, consumer, false);
    }

    private Reply<Listing> read(MemberPageRequest request, Caller caller, Consumer<Member> consumer, boolean filtered) {
        Reply<Outcome<MemberPage>> outcome = TimeLimit.within(
                        timers, PAGE_TIMEOUT, call(HeartbeatMethods.MEMBERS, request, caller))
                .<Outcome<MemberPage>>map(Outcome.Success::new)
                .otherwise(cause -> Reply.of(new Outcome.Failure<>(cause)));
        return outcome.then(result -> switch (result) {
            case Outcome.Failure<MemberPage>(Throwable cause) -> Reply.of(new Listing(filtered, reason(cause)));
            case Outcome.Success<MemberPage>(MemberPage page) ->
                Reply.by(executor, () -> consume(page, consumer) || filtered)
                        .then(hidden -> page.next().isEmpty()
                                ? Reply.of(new Listing(hidden, ""))
                                : read(
                                        new MemberPageRequest("", page.next(), false, request.options()),
                                        caller,
                                        consumer,
                                        hidden));
        });
    }

    /** Returns whether ACLs hid a member. */
    private static boolean consume(MemberPage page, Consumer<Member> consumer) {
        Objects.requireNonNullElse(page.members(), List.<ListedMember>of())
                .forEach(listed -> consumer.accept(ListedMembers.toMember(listed)));
        return page.meta().resultsFilteredByAcls();
    }

    private static String reason(Throwable cause) {
        LOG.atDebug().addKeyValue("error", cause.getMessage()).log("failed to list the members that a server knows");
        ErrorCode code = ErrorCode.of(cause);
        if (code == ErrorCode.UNKNOWN_METHOD) {
            // Consul's servers are in charge again, and they have no such agents.
            return "";
        }
        return code.isDenial() ? "denied" : "unreachable";
    }

    /** Marks a member of either kind as left, and returns whether it exists. */
    Reply<Boolean> forceLeave(ForceLeave local, ForceLeaveRequest request, Caller caller) {
        Pool lan = local.pools().lan();
        boolean isServer = lan.membersNamed(request.node()).stream()
                .anyMatch(each -> isServer(each) && each.status() != MemberStatus.LEFT);
        Reply<Boolean> inPool = NoGossipTag.isSet(lan.self())
                ? call(HeartbeatMethods.FORCE_LEAVE_IN_POOL, request, caller)
                : local.inBothPools(request.node(), request.prune());
        // The leader may still remember a server that autopilot has marked as left, or that gossip has forgotten.
        boolean mayBeLostServer = lan.membersNamed(request.node()).stream().allMatch(RemoteMembers::isServer);
        if (isServer || !(mayBeLostServer || exist(lan.self(), lan.members()))) {
            return inPool;
        }
        // A converted agent has an entry of each kind. But a gossiping member's removal must not depend on a leader.
        return inPool.then(found -> call(HeartbeatMethods.FORCE_LEAVE_AGENT, request, caller)
                .map(stored -> stored || found)
                .otherwise(cause -> found || ErrorCode.of(cause) == ErrorCode.UNKNOWN_METHOD
                        ? Reply.of(found)
                        : Reply.failed(cause)));
    }

    private static boolean isServer(Member member) {
        return member.tag("role").equals(Pools.SERVER_ROLE);
    }

    private <Q, R> Reply<R> call(Method<Q, R> method, Q request, Caller caller) {
        return Reply.defer(() -> router.call(method, request, caller)).map(RpcResponse::value);
    }
}
