package dev.praetor.consensus.jraft.rpc;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.UnlockedNode;
import com.alipay.sofa.jraft.core.Voters;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Finds out whether a quorum of followers is waiting for the leader's entries, and could continue without that leader.
 *
 * <p>A stuck commit index does not show who is at fault: the entries may be lost on the way, or the followers may be
 * slow to store them. So the leader sends a query over the control connection. A follower responds with its last index
 * only if it is <em>ready</em>: it may vote, is not writing to its disk or installing a snapshot, and reaches a quorum
 * without the leader.
 *
 * <p>As in {@link LeaderReachability}, the query is a ping with an impossible timestamp. The index is the response's
 * message, so a release that does not know the query is never ready. Thread-safe.
 *
 * @param next handles all other requests
 * @param timeout how long to wait for the response to a ping
 * @param idleVoter whether this member may vote and has no disk write in progress
 */
public record ReplicationCheck(
        RaftTransport.Handler next,
        NodeImpl node,
        PeerId self,
        RaftTransport transport,
        Supplier<Duration> timeout,
        BooleanSupplier idleVoter)
        implements RaftTransport.Handler {

    private static final byte[] QUERY = LeaderReachability.ping(-2);

    /**
     * Returns the last indexes, by ID, of a quorum of ready followers that lack this leader's last entry. The map is
     * empty if there is no such quorum.
     *
     * @param counts selects the other voters that may be part of the quorum, by ID
     */
    public Reply<Map<String, Long>> waitingQuorum(Predicate<String> counts) {
        UnlockedNode state = new UnlockedNode(node);
        long ownLast = state.positions(0).last();
        if (state.firstUncommitted() == 0) {
            return Reply.of(Map.of());
        }
        Map<String, Long> waiting = new ConcurrentHashMap<>();
        BiPredicate<PeerId, byte[]> isWaiting = (voter, response) -> {
            long last = lastIndex(response).orElse(ownLast);
            if (last >= ownLast || !counts.test(Peers.memberId(voter))) {
                return false;
            }
            waiting.put(Peers.memberId(voter), last);
            return true;
        };
        return poll(QUERY, timeout.get().multipliedBy(2), false, isWaiting)
                .map(quorum -> quorum.isEmpty() ? Map.of() : Map.copyOf(waiting));
    }

    private Reply<List<PeerId>> poll(
            byte[] request, Duration wait, boolean selfAgrees, BiPredicate<PeerId, byte[]> agrees) {
        return VoterPoll.run(
                Voters.of(node),
                self,
                selfAgrees,
                (voter, callback) -> transport.send(
                        Peers.memberId(self), Peers.memberId(voter), RaftMessage.PING, request, wait, callback),
                agrees);
    }

    private static OptionalLong lastIndex(byte[] response) {
        try {
            return ResponseEncoding.decode(RaftMessage.PING, response) instanceof ErrorResponse pong
                    ? OptionalLong.of(Long.parseLong(pong.getErrorMsg()))
                    : OptionalLong.empty();
        } catch (InvalidProtocolBufferException | NumberFormatException notReady) {
            return OptionalLong.empty();
        }
    }

    @Override
    public void handle(String from, RaftMessage kind, byte[] request, Consumer<byte[]> response) {
        if (kind != RaftMessage.PING || !Arrays.equals(request, QUERY)) {
            next.handle(from, kind, request, response);
            return;
        }
        UnlockedNode state = new UnlockedNode(node);
        PeerId leader = Peers.peer(from);
        if (!idleVoter.getAsBoolean() || !leader.equals(node.getLeaderId()) || state.isInstallingSnapshot()) {
            respond(response, "");
            return;
        }
        String last = Long.toString(state.positions(Long.MAX_VALUE).last());
        poll(LeaderReachability.ping(0), timeout.get(), true, (voter, _) -> !voter.equals(leader))
                .whenDone(outcome -> {
                    boolean ready =
                            outcome instanceof Outcome.Success<List<PeerId>>(List<PeerId> quorum) && !quorum.isEmpty();
                    respond(response, ready ? last : "");
                });
    }

    private static void respond(Consumer<byte[]> response, String lastIndex) {
        response.accept(ResponseEncoding.encode(ErrorResponse.newBuilder()
                .setErrorCode(0)
                .setErrorMsg(lastIndex)
                .build()));
    }

    @Override
    public void closed(String from) {
        next.closed(from);
    }
}
