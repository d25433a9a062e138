package dev.praetor.bench.agents;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.praetor.base.pki.SigningKey;
import dev.praetor.base.tls.TlsLibrary;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.TransportSecurity;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.handler.ssl.PemPrivateKey;
import io.netty.handler.ssl.PemX509Certificate;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * The client side of the fleet's TLS. It is as cheap as it can be without making the servers' side cheaper: it uses
 * BoringSSL, one context and one private key, and does not verify the servers' certificates. Every agent presents its own
 * certificate, and no session is resumed. Thread-safe.
 */
final class FleetTls {

    private final Map<String, X509Certificate> certificates = new ConcurrentHashMap<>();
    private final PrivateKey key;
    private final SslContext context;
    private final LongAdder dials = new LongAdder();
    private final LongAdder handshakes = new LongAdder();

    FleetTls(SigningKey key) throws SSLException {
        this.key = PemPrivateKey.valueOf(key.pem().getBytes(US_ASCII));
        context = SslContextBuilder.forClient()
                .sslProvider(SslProvider.OPENSSL_REFCNT)
                .keyManager(new KeysByNode())
                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                .endpointIdentificationAlgorithm(null)
                .build();
    }

    TransportSecurity of(Credentials agent) {
        certificates.put(
                agent.node(), PemX509Certificate.valueOf(agent.certificate().getBytes(US_ASCII)));
        return new Outbound(agent.node());
    }

    /** Returns the number of handshakes that have begun. */
    long dials() {
        return dials.sum();
    }

    /** Returns the number of handshakes that have completed. */
    long handshakes() {
        return handshakes.sum();
    }

    private final class Outbound implements TransportSecurity {
        private final String node;

        Outbound(String node) {
            this.node = node;
        }

        /** The peer host only selects the certificate. Without a port, Netty caches no session. */
        @Override
        public SSLEngine newClientEngine(ServerAddress server, TlsLibrary preferred) {
            dials.increment();
            return context.newEngine(PooledByteBufAllocator.DEFAULT, node, -1);
        }

        @Override
        public @Nullable String admit(Channel channel, SSLSession session) {
            handshakes.increment();
            return null;
        }

        @Override
        public boolean usesTls(ServerAddress server) {
            return true;
        }

        @Override
        public String reason(SSLException failure) {
            return String.valueOf(failure.getMessage());
        }

        @Override
        public SSLEngine newGatewayEngine(ServerAddress server, String alpn, TlsLibrary preferred) throws SSLException {
            throw new SSLException("a simulated agent uses no gateway");
        }

        @Override
        public SSLEngine newServerEngine(Start start) throws SSLException {
            throw new SSLException("a simulated agent accepts no connection");
        }

        @Override
        public boolean acceptsNativeTls() {
            return false;
        }

        @Override
        public boolean isRequired() {
            return true;
        }

        @Override
        public @Nullable String enrolledNode(SSLSession session) {
            return null;
        }

        @Override
        public String serverRejection(@Nullable SSLSession session) {
            return "a simulated agent accepts no connection";
        }
    }

    /** An alias is a node name. */
    private final class KeysByNode extends X509ExtendedKeyManager {

        @Override
        public String chooseEngineClientAlias(String[] types, Principal[] issuers, SSLEngine engine) {
            return engine.getPeerHost();
        }

        @Override
        public X509Certificate[] getCertificateChain(String node) {
            return new X509Certificate[] {certificates.get(node)};
        }

        @Override
        public PrivateKey getPrivateKey(String node) {
            return key;
        }

        @Override
        public String[] getClientAliases(String type, Principal[] issuers) {
            return certificates.keySet().toArray(String[]::new);
        }

        @Override
        public String[] getServerAliases(String type, Principal[] issuers) {
            return new String[0];
        }

        @Override
        public @Nullable String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
            return null;
        }

        @Override
        public @Nullable String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
            return null;
        }
    }
}
