package dev.praetor.agent.http.handler.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.cluster.ForceLeave;
import dev.praetor.gossip.cluster.ListedMembers;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.gossip.cluster.StoredAgentsTag;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.heartbeat.ForceLeaveRequest;
import dev.praetor.model.heartbeat.MemberPage;
import dev.praetor.model.heartbeat.MemberPageRequest;
import dev.praetor.model.request.QueryMetaCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RemoteMembersTest {

    private record Sent(Object request, PendingReply<RpcResponse<?>> reply) {}

    private final ManualTimers timers = new ManualTimers(new ManualClock());
    private final Deque<Sent> sent = new ArrayDeque<>();
    private final List<String> names = new ArrayList<>();
    private final List<Object> results = new ArrayList<>();
    private final Router router = new Router() {
        @Override
        @SuppressWarnings("unchecked") // each test responds with the method's type
        public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller) {
            PendingReply<RpcResponse<?>> reply = new PendingReply<>();
            sent.add(new Sent(request, reply));
            return reply.map(response -> (RpcResponse<R>) response);
        }
    };
    private final RemoteMembers remote = new RemoteMembers(router, timers, Runnable::run);

    private static Member member(String name, Map<String, String> tags) {
        return new Member(
                name,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                PraetorTag.addTo(tags),
                MemberStatus.ALIVE,
                new Member.Versions(1, 5, 2, 2, 5, 4));
    }

    private void list() {
        Pool lan = Pools.standalone(member("s1", Map.of("role", Pools.SERVER_ROLE)), null)
                .lan();
        remote.list(lan, "secret", Caller.SELF, member -> names.add(member.name()))
                .map(results::add)
                .whenDone(_ -> {});
    }

    private MemberPageRequest respond(String name, String next, boolean filtered) {
        Sent call = sent.remove();
        MemberPage page = new MemberPage(
                List.of(ListedMembers.of(member(name, Map.of()))), next, QueryMetaCodec.ZERO.filteredByAcls(filtered));
        call.reply().succeed(new RpcResponse<>(page, Encodings.NONE));
        return (MemberPageRequest) call.request();
    }

    @Test
    void readsEveryPageWithTheCallersToken() {
        list();
        assertThat(respond("a", "a", true).after()).isEmpty();
        MemberPageRequest second = respond("b", "", false);
        assertThat(second.after()).isEqualTo("a");
        assertThat(second.options().token()).isEqualTo("secret");
        assertThat(names).containsExactly("a", "b");
        assertThat(results).containsExactly(new RemoteMembers.Listing(true, ""));
    }

    @Test
    void keepsTheEarlierPagesIfAServerFreezes() {
        list();
        respond("a", "a", false);
        timers.advance(RemoteMembers.PAGE_TIMEOUT);
        assertThat(names).containsExactly("a");
        assertThat(results).containsExactly(new RemoteMembers.Listing(false, "unreachable"));
    }

    @Test
    void reportsADenial() {
        list();
        sent.remove().reply().fail(new RpcException(ErrorCode.PERMISSION_DENIED, "Permission denied"));
        assertThat(results).containsExactly(new RemoteMembers.Listing(false, "denied"));
    }

    private void forceLeave(Map<String, String> tags, String node) {
        ForceLeave local = new ForceLeave(Pools.standalone(member("self", tags), null), "dc1");
        remote.forceLeave(local, new ForceLeaveRequest("", node, false, new WriteRequest("")), Caller.SELF)
                .map(results::add)
                .whenDone(_ -> {});
    }

    @Test
    void callsNoServerForAGossipingClientUnlessOneStoresAgentsWithoutGossip() {
        forceLeave(Map.of(), "self");
        assertThat(results).containsExactly(true);
        assertThat(sent).isEmpty();

        forceLeave(Map.of(StoredAgentsTag.TAG, StoredAgentsTag.VALUE), "other");
        sent.remove().reply().succeed(new RpcResponse<>(true, Encodings.NONE));
        assertThat(results).containsExactly(true, true);
    }

    @Test
    void asksTheServersAboutAnUnknownNameBecauseItMayBeALostServer() {
        for (boolean isLostServer : List.of(true, false)) {
            forceLeave(Map.of(), "other");
            sent.remove().reply().succeed(new RpcResponse<>(isLostServer, Encodings.NONE));
        }
        forceLeave(Map.of(), "other");
        sent.remove().reply().fail(new RpcException(ErrorCode.UNKNOWN_METHOD, "rpc: can't find service"));

        assertThat(results).containsExactly(true, false, false);
    }

    @Test
    void poolMemberCanBeForcedToLeaveWithoutALeader() {
        forceLeave(Map.of(StoredAgentsTag.TAG, StoredAgentsTag.VALUE), "self");
        sent.remove().reply().fail(new RpcException(ErrorCode.NO_LEADER, "No cluster leader"));
        assertThat(results).containsExactly(true);
    }
}
