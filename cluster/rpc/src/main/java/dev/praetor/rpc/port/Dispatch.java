package dev.praetor.rpc.port;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.history.WriteOrigin;
import dev.praetor.rpc.CallHandler;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.rpc.ChannelTakeover;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.RejectedCallException;
import dev.praetor.rpc.RpcObserver;
import dev.praetor.rpc.SnapshotRpcHandler;
import dev.praetor.rpc.TransportSecurity;
import dev.praetor.rpc.call.CallLimits;
import dev.praetor.rpc.call.MultiplexCalls;
import dev.praetor.rpc.call.SingleCalls;
import dev.praetor.rpc.stream.SnapshotConnectionRunner;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hands a connection to the handler for its protocol. Called on any event loop. */
final class Dispatch {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.rpc");

    private final PortServices services;
    private final TransportSecurity security;
    private final RpcObserver observer;
    private final CallLimits limits = CallLimits.ofProcess();

    Dispatch(PortServices services, TransportSecurity security, RpcObserver observer) {
        this.services = services;
        this.security = security;
        this.observer = observer;
    }

    boolean serves(PortProtocol protocol) {
        return switch (protocol) {
            case SINGLE, MULTIPLEX, INSECURE -> true;
            case SNAPSHOT -> services.snapshots() != null;
            default -> services.takeover(protocol) != null;
        };
    }

    /** Rejects a revoked node's RPCs with the reason, because a closed connection would tell its operator nothing. */
    private boolean explain(Channel channel, PortProtocol protocol, CallOrigin origin, String reason) {
        CallHandler rejecting = (_, _, _) -> Reply.failed(new RejectedCallException("Permission denied: " + reason));
        switch (protocol) {
            case SINGLE -> SingleCalls.serve(channel, rejecting, origin, observer, limits);
            case MULTIPLEX -> MultiplexCalls.serve(channel, rejecting, origin, observer, limits);
            default -> {
                return false;
            }
        }
        return true;
    }

    /** Appends a protocol's handlers to the pipeline. Returns false if the connection must be closed. */
    boolean accept(Channel channel, PortProtocol protocol, @Nullable SSLSession session, String certifiedNode) {
        CallOrigin origin = new CallOrigin(
                (InetSocketAddress) channel.remoteAddress(),
                protocol == PortProtocol.INSECURE,
                WriteOrigin.UNKNOWN,
                certifiedNode);
        String revoked = session == null ? null : security.admit(channel, session);
        if (revoked != null) {
            LOG.atWarn().addKeyValue("conn", origin.from()).log(revoked);
            return explain(channel, protocol, origin, revoked);
        }
        String rejection = protocol == PortProtocol.RAFT ? security.serverRejection(session) : null;
        if (rejection != null) {
            LOG.atWarn()
                    .addKeyValue("from", origin.from().substring("from=".length()))
                    .addKeyValue("operation", "raft RPC")
                    .log(rejection);
            return false;
        }
        ChannelTakeover takeover = services.takeover(protocol);
        if (takeover != null) {
            if (protocol == PortProtocol.RAFT) {
                observer.handedToRaft();
            }
            takeover.takeOver(channel, origin);
            return true;
        }
        return switch (protocol) {
            case SINGLE, INSECURE -> {
                SingleCalls.serve(channel, services.calls(), origin, observer, limits);
                yield true;
            }
            case MULTIPLEX -> {
                MultiplexCalls.serve(channel, services.calls(), origin, observer, limits);
                yield true;
            }
            case SNAPSHOT -> {
                SnapshotRpcHandler snapshots = services.snapshots();
                if (snapshots == null) {
                    yield false;
                }
                SnapshotConnectionRunner.serve(channel, snapshots, origin);
                yield true;
            }
            default -> false;
        };
    }
}
