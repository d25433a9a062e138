package dev.praetor.consensus.jraft.rpc;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.Voters;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.praetor.base.reply.Reply;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Finds out whether a quorum of voters cannot reach the leader's server port.
 *
 * <p>One server's view proves nothing, because its own firewall may be at fault. Heartbeats prove nothing either: they
 * use connections that the leader opens, while forwarded writes use connections that followers open. A member therefore
 * sends a query to the other voters. Each pings its leader over its own connection, and responds with the result.
 *
 * <p>The query is a ping with an impossible timestamp. A release that does not know it responds as to any ping, which
 * counts as "reachable". A new message type would make such a release close the connection. Thread-safe.
 */
public final class LeaderReachability implements RaftTransport.Handler {

    private static final byte[] QUERY = ping(-1);
    private static final byte[] PING = ping(0);
    private static final RaftError UNREACHABLE = RaftError.EHOSTDOWN;

    private final RaftTransport.Handler next;
    private final NodeImpl node;
    private final PeerId self;
    private final RaftTransport transport;
    private final Supplier<Duration> timeout;

    /**
     * @param next handles all other requests
     * @param timeout how long to wait for the leader's response to a ping
     */
    public LeaderReachability(
            RaftTransport.Handler next,
            NodeImpl node,
            PeerId self,
            RaftTransport transport,
            Supplier<Duration> timeout) {
        this.next = next;
        this.node = node;
        this.self = self;
        this.transport = transport;
        this.timeout = timeout;
    }

    static byte[] ping(long timestamp) {
        return PingRequest.newBuilder().setSendTimestamp(timestamp).build().toByteArray();
    }

    /**
     * Returns the IDs of a quorum of voters that cannot reach the leader, or an empty list if there is no such quorum.
     *
     * @param includingSelf whether this member is known to be one of them
     * @param counts selects the other voters that may be part of the quorum, by ID
     */
    public Reply<List<String>> cutOffQuorum(boolean includingSelf, Predicate<String> counts) {
        Duration wait = timeout.get().multipliedBy(2);
        return VoterPoll.run(
                        Voters.of(node),
                        self,
                        includingSelf,
                        (voter, callback) -> ping(voter, QUERY, wait, callback),
                        (voter, response) -> counts.test(Peers.memberId(voter)) && isUnreachable(response))
                .map(voters -> voters.stream().map(Peers::memberId).toList());
    }

    private void ping(PeerId member, byte[] request, Duration wait, RaftTransport.ResponseCallback callback) {
        transport.send(Peers.memberId(self), Peers.memberId(member), RaftMessage.PING, request, wait, callback);
    }

    private static boolean isUnreachable(byte[] response) {
        try {
            return ResponseEncoding.decode(RaftMessage.PING, response) instanceof ErrorResponse error
                    && error.getErrorCode() == UNREACHABLE.getNumber();
        } catch (InvalidProtocolBufferException damaged) {
            return false;
        }
    }

    @Override
    public void handle(String from, RaftMessage kind, byte[] request, Consumer<byte[]> response) {
        if (kind != RaftMessage.PING || !Arrays.equals(request, QUERY)) {
            next.handle(from, kind, request, response);
            return;
        }
        PeerId leader = node.getLeaderId();
        if (leader == null || leader.equals(self)) {
            respond(response, leader == null ? UNREACHABLE : RaftError.SUCCESS);
            return;
        }
        ping(leader, PING, timeout.get(), new RaftTransport.ResponseCallback() {
            @Override
            public void received(byte[] pong) {
                respond(response, RaftError.SUCCESS);
            }

            @Override
            public void failed(String reason, boolean timedOut) {
                respond(response, UNREACHABLE);
            }
        });
    }

    private static void respond(Consumer<byte[]> response, RaftError result) {
        response.accept(ResponseEncoding.encode(
                ErrorResponse.newBuilder().setErrorCode(result.getNumber()).build()));
    }

    @Override
    public void closed(String from) {
        next.closed(from);
    }
}
