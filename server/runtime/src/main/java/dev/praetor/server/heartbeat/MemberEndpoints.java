package dev.praetor.server.heartbeat;

import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.cluster.ForceLeave;
import dev.praetor.gossip.cluster.ListedMembers;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.heartbeat.ForceLeaveRequest;
import dev.praetor.model.heartbeat.HeartbeatAgent;
import dev.praetor.model.heartbeat.ListedMember;
import dev.praetor.model.heartbeat.MemberPage;
import dev.praetor.model.heartbeat.MemberPageRequest;
import dev.praetor.model.request.QueryMetaCodec;
import dev.praetor.protocol.HeartbeatMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.leader.ServerMark;
import dev.praetor.server.members.AllMembers;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.state.modules.MessageType;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Serves {@code members} and {@code force-leave} for members that the caller's own pool lacks. Thread-safe. */
record MemberEndpoints(ServerContext context) {

    /** The agents without gossip in one response, which then has about 300 KB. */
    static final int PAGE_SIZE = 1000;

    void register(ModuleRegistry registry) {
        registry.method(
                HeartbeatMethods.MEMBERS,
                (request, caller) -> list(request, caller).map(Responses::unshared));
        registry.method(
                HeartbeatMethods.FORCE_LEAVE_AGENT,
                (request, _) -> forceLeaveAgent(request).map(Responses::unshared));
        registry.method(
                HeartbeatMethods.FORCE_LEAVE_IN_POOL,
                (request, _) -> new ForceLeave(context.pools(), context.datacenter())
                        .inLanPool(request.node(), request.prune())
                        .map(Responses::unshared));
    }

    /** A narrow token makes one page scan every row, so this leaves the event loop. */
    private Reply<MemberPage> list(MemberPageRequest request, Permissions caller) {
        try {
            return Reply.by(context.tools().readExecutor(), () -> page(context.members(), request, caller, PAGE_SIZE));
        } catch (RejectedExecutionException full) {
            throw new RpcException(ErrorCode.RATE_LIMITED, "Rate limit reached, try again later");
        }
    }

    /** A page ends with a member that the caller can read, so that its cursor reveals no name. */
    static MemberPage page(AllMembers members, MemberPageRequest request, Permissions caller, int size) {
        AtomicBoolean filtered = new AtomicBoolean();
        Predicate<Member> visible = member -> {
            boolean allowed = caller.allows(Resource.NODE, Access.READ, member.name());
            filtered.compareAndSet(false, !allowed);
            return allowed;
        };
        List<Member> stored = members.storedMembersAfter(request.after())
                .filter(visible)
                .limit(size)
                .toList();
        Stream<Member> pool = request.withPool() ? members.poolMembers().filter(visible) : Stream.empty();
        List<ListedMember> listed =
                Stream.concat(pool, stored.stream()).map(ListedMembers::of).toList();
        return new MemberPage(
                listed,
                stored.size() == size ? stored.getLast().name() : "",
                QueryMetaCodec.ZERO.filteredByAcls(filtered.get() && caller.hasToken()));
    }

    private Reply<Boolean> forceLeaveAgent(ForceLeaveRequest request) {
        HeartbeatAgent row = context.members().row(request.node());
        if (row != null) {
            return context.members().forceLeave(row.name(), request.prune());
        }
        return ServerMark.LOST.isSet(context.consensus().snapshot(), request.node())
                ? context.proposals()
                        .propose(MessageType.SYSTEM_METADATA, ServerMark.LOST.remove(request.node()), "")
                        .map(_ -> true)
                : Reply.of(false);
    }
}
