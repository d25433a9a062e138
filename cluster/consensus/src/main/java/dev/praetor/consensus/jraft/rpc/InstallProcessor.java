package dev.praetor.consensus.jraft.rpc;

import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.impl.core.InstallSnapshotRequestProcessor;

/** Routes InstallSnapshot requests to the node, whether they address it as a voter or a non-voter. */
final class InstallProcessor extends InstallSnapshotRequestProcessor {

    InstallProcessor() {
        super(null);
    }

    @Override
    protected String getPeerId(InstallSnapshotRequest request) {
        return Peers.node(request.getPeerId());
    }
}
