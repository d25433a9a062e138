package dev.praetor.base.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import javax.net.ssl.SSLEngine;

/**
 * The JDK's TLS for a listener. Immutable.
 *
 * @param clientCertificates whether client certificates are required
 * @param protocols the ALPN protocols, in order of preference
 */
record JdkListenerTls(TlsEngines engines, boolean clientCertificates, List<String> protocols) implements ListenerTls {

    @Override
    public SslHandler handler(ByteBufAllocator allocator) {
        SSLEngine engine = engines.server();
        engine.setNeedClientAuth(clientCertificates);
        engine.setHandshakeApplicationProtocolSelector((ignored, offered) ->
                protocols.stream().filter(offered::contains).findFirst().orElse(""));
        return new SslHandler(engine);
    }
}
