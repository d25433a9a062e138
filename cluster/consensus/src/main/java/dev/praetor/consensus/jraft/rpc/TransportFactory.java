package dev.praetor.consensus.jraft.rpc;

import com.alipay.sofa.jraft.rpc.RaftRpcFactory;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.SPI;
import org.jspecify.annotations.Nullable;

/**
 * Supplies JRaft with Praetor's RPC client instead of its own, which needs Bolt. JRaft finds it through its service
 * file and selects it by priority.
 */
@SPI(priority = 100)
public final class TransportFactory implements RaftRpcFactory {

    @Override
    public void registerProtobufSerializer(String className, Object... arguments) {
        // Messages are encoded by type; see RaftMessage.
    }

    @Override
    public RpcClient createRpcClient(@Nullable ConfigHelper<RpcClient> helper) {
        return new TransportClient();
    }

    /** Called only by JRaft's group service, which is not used. */
    @Override
    public RpcServer createRpcServer(Endpoint endpoint, @Nullable ConfigHelper<RpcServer> helper) {
        throw new UnsupportedOperationException("requests must arrive through a RaftTransport");
    }
}
