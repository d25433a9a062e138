package dev.praetor.consensus.jraft.rpc;

import com.alipay.sofa.jraft.option.NodeOptions;

/**
 * JRaft's options plus the transport. The options are the only way to pass the transport to the {@link TransportClient}
 * that JRaft creates.
 */
public final class TransportOptions extends NodeOptions {

    private final RaftTransport transport;
    private final String memberId;

    public TransportOptions(RaftTransport transport, String memberId) {
        this.transport = transport;
        this.memberId = memberId;
    }

    RaftTransport transport() {
        return transport;
    }

    String memberId() {
        return memberId;
    }
}
