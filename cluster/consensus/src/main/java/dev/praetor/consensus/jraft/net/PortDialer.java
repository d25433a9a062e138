package dev.praetor.consensus.jraft.net;

import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.client.DialListener;
import dev.praetor.rpc.client.Dialer;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Dials members' server ports with the same source address and TLS settings as other RPCs. Thread-safe. */
public final class PortDialer implements RaftDialer {

    /** Looks up a member's address, node name and TLS support. */
    @FunctionalInterface
    public interface Servers {

        /**
         * Returns the server with a node ID. Thread-safe and non-blocking.
         *
         * @param address the {@code ip:port} that the transport expects
         * @return {@code null} if the server is currently unknown; Raft retries later
         */
        @Nullable
        ServerAddress server(String memberId, String address);
    }

    private final Dialer dialer;
    private final Servers servers;

    public PortDialer(Dialer dialer, Servers servers) {
        this.dialer = dialer;
        this.servers = servers;
    }

    @Override
    public Future<Channel> dial(String memberId, String address, EventLoop loop) {
        ServerAddress server = servers.server(memberId, address);
        if (server == null) {
            return loop.newFailedFuture(new IOException("no known address for server " + memberId));
        }
        Promise<Channel> result = loop.newPromise();
        dialer.dial(server, PortProtocol.RAFT, loop, new DialListener() {
            @Override
            public void connected(Channel channel) {
                result.setSuccess(channel);
            }

            @Override
            public void failed(CallFailedException cause) {
                result.setFailure(cause);
            }
        });
        return result;
    }
}
