package dev.praetor.consensus.jraft.rpc;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The common fields of the requests with which a leader replicates.
 *
 * @param leader the sender's peer ID
 * @param follower the recipient's voter or non-voter ID, according to the leader's configuration
 */
public record LeaderRequest(String group, String leader, String follower, long term) {
    /** Returns null for other requests. */
    public static @Nullable LeaderRequest of(Message request) {
        return switch (request) {
            case AppendEntriesRequest append ->
                new LeaderRequest(append.getGroupId(), append.getServerId(), append.getPeerId(), append.getTerm());
            case InstallSnapshotRequest install ->
                new LeaderRequest(install.getGroupId(), install.getServerId(), install.getPeerId(), install.getTerm());
            default -> null;
        };
    }

    public boolean addressesVoter() {
        return Peers.node(follower).equals(follower);
    }

    /**
     * Asks the sender to confirm its leadership with a quorum, as for a linearizable read. Every release supports that.
     *
     * @param done called once, with the leader's commit index, or with nothing if there was no confirmation
     */
    public void confirm(RaftTransport transport, Duration timeout, Consumer<OptionalLong> done) {
        ReadIndexRequest request = ReadIndexRequest.newBuilder()
                .setGroupId(group)
                .setServerId(follower)
                .setPeerId(leader)
                .build();
        RaftTransport.ResponseCallback callback = new RaftTransport.ResponseCallback() {
            @Override
            public void received(byte[] response) {
                done.accept(commitIndex(response));
            }

            @Override
            public void failed(String reason, boolean timedOut) {
                done.accept(OptionalLong.empty());
            }
        };
        transport.send(
                Peers.memberId(PeerId.parsePeer(follower)),
                Peers.memberId(PeerId.parsePeer(leader)),
                RaftMessage.READ_INDEX,
                request.toByteArray(),
                timeout,
                callback);
    }

    private static OptionalLong commitIndex(byte[] response) {
        try {
            return ResponseEncoding.decode(RaftMessage.READ_INDEX, response) instanceof ReadIndexResponse read
                            && read.getSuccess()
                    ? OptionalLong.of(read.getIndex())
                    : OptionalLong.empty();
        } catch (InvalidProtocolBufferException damaged) {
            return OptionalLong.empty();
        }
    }
}
