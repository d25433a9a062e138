package dev.praetor.consensus.jraft.rpc;

import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.impl.core.NodeRequestProcessor;
import com.google.protobuf.Message;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes entries and heartbeats to the node and responds as soon as the node does. JRaft's own processor reorders
 * responses to match their requests, although the leader does that too. To do so it keeps a thread and a sequence
 * number for each pair of members, and requests from a closed connection corrupt the sequence of the next connection.
 */
final class AppendProcessor extends NodeRequestProcessor<AppendEntriesRequest> {

    private final LongSupplier term;
    private final StartupBacklog backlog;

    /**
     * @param term supplies the latest term that this member knows
     */
    AppendProcessor(LongSupplier term, StartupBacklog backlog) {
        super(null, AppendEntriesResponse.getDefaultInstance());
        this.term = term;
        this.backlog = backlog;
    }

    @Override
    public @Nullable Message processRequest(AppendEntriesRequest request, RpcRequestClosure done) {
        return Confirmation.isConfirmationRequest(request)
                ? Confirmation.response(term.getAsLong())
                : super.processRequest(request, done);
    }

    @Override
    protected @Nullable Message processRequest0(
            RaftServerService service, AppendEntriesRequest request, RpcRequestClosure done) {
        // A deposed leader may lack entries that this member applied before its restart.
        if (request.getTerm() >= term.getAsLong()) {
            backlog.observe(request.getTerm(), request.getPrevLogIndex(), request.getCommittedIndex());
        }
        return service.handleAppendEntriesRequest(request, done);
    }

    @Override
    protected String getPeerId(AppendEntriesRequest request) {
        return Peers.node(request.getPeerId());
    }

    @Override
    protected String getGroupId(AppendEntriesRequest request) {
        return request.getGroupId();
    }

    @Override
    public String interest() {
        return AppendEntriesRequest.class.getName();
    }
}
