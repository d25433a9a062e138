package dev.praetor.base.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslHandler;
import javax.net.ssl.SSLEngine;

/**
 * The JDK's TLS for a listener. Immutable.
 *
 * @param clientCertificates whether client certificates are required
 * @param protocol the ALPN protocol to negotiate
 */
record JdkListenerTls(TlsEngines engines, boolean clientCertificates, String protocol) implements ListenerTls {

    @Override
    public SslHandler handler(ByteBufAllocator allocator) {
        SSLEngine engine = engines.server();
        engine.setNeedClientAuth(clientCertificates);
        engine.setHandshakeApplicationProtocolSelector(
                (ignored, offered) -> offered.contains(protocol) ? protocol : "");
        return new SslHandler(engine);
    }
}
