package dev.praetor.rpc;

import dev.praetor.base.tls.TlsFailure;
import dev.praetor.base.tls.TlsLibrary;
import io.netty.channel.Channel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Transport security with TLS disabled. */
final class PlainTransport implements TransportSecurity {

    @Override
    public boolean acceptsNativeTls() {
        return false;
    }

    @Override
    public boolean isRequired() {
        return false;
    }

    @Override
    public SSLEngine newServerEngine(Start start) throws SSLException {
        throw new SSLException("tls: no certificates configured");
    }

    @Override
    public boolean usesTls(ServerAddress server) {
        return false;
    }

    @Override
    public SSLEngine newClientEngine(ServerAddress server, TlsLibrary preferred) throws SSLException {
        throw new SSLException("TLS is not configured");
    }

    @Override
    public SSLEngine newGatewayEngine(ServerAddress server, String alpn, TlsLibrary preferred) throws SSLException {
        throw new SSLException("cannot dial via a mesh gateway when outgoing TLS is disabled");
    }

    @Override
    public String reason(SSLException failure) {
        return TlsFailure.describe(failure);
    }

    @Override
    public @Nullable String admit(Channel channel, SSLSession session) {
        return null;
    }

    @Override
    public @Nullable String enrolledNode(SSLSession session) {
        return null;
    }

    @Override
    public @Nullable String serverRejection(@Nullable SSLSession session) {
        return null;
    }
}
