package dev.praetor.agent.tls;

import dev.praetor.base.tls.TlsLibrary;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.TransportSecurity;
import io.netty.channel.Channel;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Delegates to the current RPC TLS configuration. A reload affects only new connections. Thread-safe. */
public final class LiveTransport implements TransportSecurity {

    private final Supplier<? extends TransportSecurity> current;
    private final NodeConnections connections;

    /**
     * @param current called for each connection; must not block
     */
    public LiveTransport(Supplier<? extends TransportSecurity> current, NodeConnections connections) {
        this.connections = connections;
        this.current = current;
    }

    @Override
    public boolean acceptsNativeTls() {
        return current.get().acceptsNativeTls();
    }

    @Override
    public boolean isRequired() {
        return current.get().isRequired();
    }

    @Override
    public SSLEngine newServerEngine(Start start) throws SSLException {
        return current.get().newServerEngine(start);
    }

    @Override
    public boolean usesTls(ServerAddress server) {
        return current.get().usesTls(server);
    }

    @Override
    public SSLEngine newClientEngine(ServerAddress server, TlsLibrary preferred) throws SSLException {
        return current.get().newClientEngine(server, preferred);
    }

    @Override
    public SSLEngine newGatewayEngine(ServerAddress server, String alpn, TlsLibrary preferred) throws SSLException {
        return current.get().newGatewayEngine(server, alpn, preferred);
    }

    @Override
    public @Nullable String admit(Channel channel, SSLSession session) {
        return connections.admit(channel, session);
    }

    @Override
    public @Nullable String enrolledNode(SSLSession session) {
        return current.get().enrolledNode(session);
    }

    @Override
    public String reason(SSLException failure) {
        return current.get().reason(failure);
    }

    @Override
    public @Nullable String serverRejection(@Nullable SSLSession session) {
        return current.get().serverRejection(session);
    }
}
