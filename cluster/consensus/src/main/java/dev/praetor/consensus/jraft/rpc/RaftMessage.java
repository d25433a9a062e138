package dev.praetor.consensus.jraft.rpc;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowResponse;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import org.jspecify.annotations.Nullable;

/**
 * The request types between members. Their numbers are sent on the wire and must not change. JRaft's administrative
 * requests are excluded, because only the leader itself changes the configuration.
 */
public enum RaftMessage {
    /** Requests a vote or pre-vote. */
    VOTE(1, true, RequestVoteRequest.class, RequestVoteRequest.parser(), RequestVoteResponse.parser()),
    /** Appends entries. */
    APPEND(2, false, AppendEntriesRequest.class, AppendEntriesRequest.parser(), AppendEntriesResponse.parser()),
    /** Tells a lagging member where to fetch a snapshot. */
    INSTALL_SNAPSHOT(
            3, true, InstallSnapshotRequest.class, InstallSnapshotRequest.parser(), InstallSnapshotResponse.parser()),
    /** Fetches part of a snapshot. */
    GET_FILE(4, false, GetFileRequest.class, GetFileRequest.parser(), GetFileResponse.parser()),
    /** Makes a member start an election immediately. */
    TIMEOUT_NOW(5, true, TimeoutNowRequest.class, TimeoutNowRequest.parser(), TimeoutNowResponse.parser()),
    /** Asks the leader for the index that a read must wait for. */
    READ_INDEX(6, true, ReadIndexRequest.class, ReadIndexRequest.parser(), ReadIndexResponse.parser()),
    /** Checks whether a member is reachable. */
    PING(7, true, PingRequest.class, PingRequest.parser(), ErrorResponse.parser()),
    /** An AppendEntries request without entries, which must not queue behind data. */
    HEARTBEAT(8, true, AppendEntriesRequest.class, AppendEntriesRequest.parser(), AppendEntriesResponse.parser());

    private final int number;
    private final boolean control;
    private final Class<? extends Message> requestType;
    private final Parser<? extends Message> requestParser;
    private final Parser<? extends Message> responseParser;

    RaftMessage(
            int number,
            boolean control,
            Class<? extends Message> requestType,
            Parser<? extends Message> requestParser,
            Parser<? extends Message> responseParser) {
        this.number = number;
        this.control = control;
        this.requestType = requestType;
        this.requestParser = requestParser;
        this.responseParser = responseParser;
    }

    public int number() {
        return number;
    }

    /** Returns whether this type uses the control connection, so that it does not queue behind data. */
    public boolean control() {
        return control;
    }

    Parser<? extends Message> requestParser() {
        return requestParser;
    }

    Parser<? extends Message> responseParser() {
        return responseParser;
    }

    /** Returns the type with the given number, or null if it is unknown. */
    public static @Nullable RaftMessage of(int number) {
        for (RaftMessage kind : values()) {
            if (kind.number == number) {
                return kind;
            }
        }
        return null;
    }

    static RaftMessage of(Message request) {
        if (request instanceof AppendEntriesRequest append && append.getEntriesCount() == 0 && !append.hasData()) {
            return HEARTBEAT;
        }
        for (RaftMessage kind : values()) {
            if (kind.requestType.isInstance(request)) {
                return kind;
            }
        }
        throw new IllegalArgumentException("no Raft message of type " + request.getClass());
    }
}
