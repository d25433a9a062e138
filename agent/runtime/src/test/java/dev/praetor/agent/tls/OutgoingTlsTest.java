package dev.praetor.agent.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.agent.config.TlsConfig;
import dev.praetor.agent.config.TlsVersion;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.tls.CertificateAuthority;
import dev.praetor.base.tls.EphemeralCa;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.TlsCurve;
import dev.praetor.base.tls.TlsException;
import dev.praetor.base.tls.TlsLibrary;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.RpcObserver;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.SnapshotExchange;
import dev.praetor.rpc.TransportSecurity;
import dev.praetor.rpc.client.DialListener;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.rpc.client.GatewayRoutes;
import dev.praetor.rpc.client.SnapshotDialer;
import dev.praetor.rpc.port.PortLimits;
import dev.praetor.rpc.port.PortServices;
import dev.praetor.rpc.port.ServerPort;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Dials a server port with each TLS library, and checks which one carries the connection. */
@Tag("slow")
@SuppressWarnings("FutureReturnValueIgnored") // the client sees what is sent
@ParameterizedClass
@EnumSource(TlsLibrary.class)
class OutgoingTlsTest {

    private static final String TLS_12 = "TLSv1.2";
    private static final String TLS_13 = "TLSv1.3";

    private final EphemeralCa ca = new EphemeralCa("authority");
    private final Identity usual = ca.issue("server", "server.dc1.consul", "n.server.dc1.consul");
    private final Loops loops = Loops.create(1);
    private final List<ServerPort> ports = new ArrayList<>();
    private final List<SSLEngine> engines = new CopyOnWriteArrayList<>();
    private final TlsLibrary library;

    OutgoingTlsTest(TlsLibrary library) {
        assumeThat(library).isLessThanOrEqualTo(TlsLibrary.fastest());
        this.library = library;
    }

    @AfterEach
    void releasesEveryEngine() {
        try (loops) {
            await().until(() -> engines.stream().allMatch(engine -> ReferenceCountUtil.refCnt(engine) <= 0));
            ports.forEach(ServerPort::close);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "secp256r1, secp256r1, BORINGSSL",
        "secp384r1, RSA,       BORINGSSL",
        "RSA,       secp384r1, BORINGSSL",
        "secp256r1, Ed25519,   BORINGSSL JDK",
        "secp256r1, secp521r1, BORINGSSL JDK",
        "Ed25519,   secp256r1, JDK",
        "secp521r1, secp256r1, JDK",
        "Ed25519,   Ed25519,   JDK"
    })
    void acceptsEveryKeyTypeOnBothSides(String clientKey, String serverKey, String attempts) throws Exception {
        Dialer direct = dialer(tls(identity(clientKey)));
        InternalTls serverTls = tls(identity(serverKey));
        for (String version : List.of(TLS_12, TLS_13)) {
            ServerAddress server = listen(serverTls, version);
            for (Dialer dialer : List.of(direct, direct.through(new OwnGateway()))) {
                int earlier = engines.size();
                assertThat(connect(dialer, server)).startsWith(version);
                assertAttempts(earlier, attempts);
            }
        }
    }

    @Test
    void acceptsAnEd25519IntermediateThatOnlyTheServerHas() throws Exception {
        KeyPair keys = keys("Ed25519");
        X509Certificate intermediate =
                ca.sign(EphemeralCa.content("intermediate").authority().build(), keys.getPublic());
        X509Certificate leaf = CertificateAuthority.of(intermediate, keys.getPrivate())
                .sign(
                        EphemeralCa.content("server").hosts("server.dc1.consul").build(),
                        BigInteger.TEN,
                        usual.chain().getFirst().getPublicKey());
        ServerAddress server = listen(tls(new Identity(List.of(leaf, intermediate), usual.key())), TLS_13);

        assertThat(connect(dialer(tls(usual)), server)).startsWith(TLS_13);
    }

    @ParameterizedTest
    @ValueSource(strings = {TLS_12, TLS_13})
    void rejectedServerIsDialedOnce(String version) throws Exception {
        ServerAddress server = listen(tls(ca.issue("other", "server.dc1.consul")), version);

        assertThatThrownBy(() -> connect(dialer(tls(usual)).through(new OwnGateway()), server))
                .hasMessageEndingWith("x509: certificate is valid for server.dc1.consul, not n.server.dc1.consul");
        assertAttempts(0, "BORINGSSL");
    }

    @Test
    void reportsThatTheServerRequiresACertificate() throws Exception {
        ServerAddress server = listen(tls(usual), TLS_13);

        assertThatThrownBy(() -> connect(dialer(tls(null)), server))
                .hasMessageEndingWith("remote error: tls: certificate required");
    }

    @ParameterizedTest
    @CsvSource({
        "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256, BORINGSSL",
        "TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA, BORINGSSL",
        "TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA384, JDK"
    })
    void offersOnlyTheConfiguredCipherSuite(String suite, String attempts) throws Exception {
        Dialer dialer = dialer(tls(usual, TlsVersion.TLS_1_0, List.of(suite), List.of()));

        assertThat(connect(dialer, listen(tls(usual), TLS_12))).isEqualTo(TLS_12 + " " + suite);
        assertAttempts(0, attempts);
    }

    @Test
    void offersOnlyTheConfiguredVersionsAndCurves() throws Exception {
        InternalTls strict =
                tls(usual, TlsVersion.TLS_1_3, List.of(), List.of(TlsCurve.X25519_MLKEM768, TlsCurve.P_384));
        InternalTls otherCurve = tls(usual, TlsVersion.TLS_1_3, List.of(), List.of(TlsCurve.X25519));

        assertThat(connect(dialer(strict), listen(tls(usual), TLS_13))).startsWith(TLS_13);
        assertAttempts(0, "BORINGSSL");
        assertThat(connect(dialer(tls(usual)), listen(strict, TLS_13))).startsWith(TLS_13);
        assertAttempts(1, "BORINGSSL");
        assertThatThrownBy(() -> connect(dialer(strict), listen(tls(usual), TLS_12)))
                .hasMessageEndingWith("remote error: tls: protocol version not supported");
        assertThatThrownBy(() -> connect(dialer(strict), listen(otherCurve, TLS_13)))
                .hasMessageContaining("failed to get conn: remote error: tls: ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"n", "node_1"})
    void sendsTheNameThatAGatewayRoutesBy(String node) throws Exception {
        ServerAddress server = new ServerAddress("dc2", node, new InetSocketAddress("127.0.0.1", 1), true);
        SSLEngine engine = tls(usual).newGatewayEngine(server, PortProtocol.MULTIPLEX.alpn(), library);
        ByteBuffer hello = ByteBuffer.allocate(1 << 16);
        engine.wrap(ByteBuffer.allocate(0), hello);
        ReferenceCountUtil.release(engine);

        assertThat(StandardCharsets.ISO_8859_1.decode(hello.flip()).toString())
                .contains(node + ".server.dc2.consul", "consul/rpc-multi");
    }

    @ParameterizedTest
    @ValueSource(strings = {TLS_12, TLS_13})
    void snapshotArrivesAfterAHalfClose(String version) throws Exception {
        byte[] snapshot = new byte[100_000];
        try (SnapshotExchange exchange = new SnapshotDialer(dialer(tls(usual))).open(listen(tls(usual), version))) {
            exchange.output().write(snapshot);
            exchange.output().close();

            assertThat(exchange.input().readAllBytes()).isEqualTo(snapshot);
        }
    }

    /** Checks the libraries of the handshakes from an index on. Without BoringSSL, there is always one handshake. */
    private void assertAttempts(int from, String withBoringSsl) {
        assertThat(engines.stream()
                        .skip(from)
                        .map(engine -> TlsLibrary.of(engine).name()))
                .containsExactly((library == TlsLibrary.JDK ? "JDK" : withBoringSsl).split(" ", -1));
    }

    /** Returns the version and cipher suite of a Raft connection, once the server has accepted it. */
    private static String connect(Dialer dialer, ServerAddress server) throws Exception {
        CompletableFuture<String> outcome = new CompletableFuture<>();
        dialer.dial(server, PortProtocol.RAFT, new DialListener() {
            @Override
            public void connected(Channel channel) {
                SSLSession session =
                        channel.pipeline().get(SslHandler.class).engine().getSession();
                channel.pipeline().addLast(new SimpleChannelInboundHandler<ByteBuf>() {
                    @Override
                    protected void channelRead0(ChannelHandlerContext context, ByteBuf greeting) {
                        outcome.complete(session.getProtocol() + " " + session.getCipherSuite());
                        context.close();
                    }

                    @Override
                    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                        outcome.completeExceptionally(cause);
                        context.close();
                    }
                });
            }

            @Override
            public void failed(CallFailedException cause) {
                outcome.completeExceptionally(cause);
            }
        });
        return outcome.get(30, TimeUnit.SECONDS);
    }

    private Dialer dialer(InternalTls tls) {
        return new Dialer(loops, new Observed(tls, engines::add));
    }

    private ServerAddress listen(InternalTls tls, String version) throws IOException {
        PortServices services = new PortServices((_, body, _) -> Reply.of(body))
                .takeover(PortProtocol.RAFT, (channel, _) -> channel.writeAndFlush(Unpooled.copyInt(1)))
                .snapshots(exchange -> {
                    exchange.output().write(exchange.input().readAllBytes());
                    exchange.output().close();
                });
        TransportSecurity security = new Observed(tls, engine -> engine.setEnabledProtocols(new String[] {version}));
        ServerPort port = new ServerPort(loops, services, () -> PortLimits.DEFAULT, security, RpcObserver.NONE);
        ports.add(port);
        return new ServerAddress("dc1", "n", port.bind(new InetSocketAddress("127.0.0.1", 0)), true);
    }

    private InternalTls tls(@Nullable Identity identity) throws TlsException {
        return tls(identity, TlsVersion.TLS_1_2, List.of(), List.of());
    }

    private InternalTls tls(@Nullable Identity identity, TlsVersion minimum, List<String> suites, List<TlsCurve> curves)
            throws TlsException {
        TlsConfig.Listener listener =
                new TlsConfig.Listener("", "", "own.pem", "", minimum, suites, curves, true, true, true, false);
        return InternalTls.of(
                new TlsConfig(listener, listener, listener, "", false),
                "dc1",
                "consul",
                identity,
                List.of(ca.certificate()),
                AutoTls.NONE,
                false,
                () -> library);
    }

    private Identity identity(String keyType) throws Exception {
        KeyPair keys = keys(keyType);
        X509Certificate certificate = ca.sign(
                EphemeralCa.content("server")
                        .hosts("server.dc1.consul", "n.server.dc1.consul")
                        .build(),
                keys.getPublic());
        return new Identity(List.of(certificate), keys.getPrivate());
    }

    private static KeyPair keys(String type) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(type.startsWith("secp") ? "EC" : type);
        if (type.startsWith("secp")) {
            generator.initialize(new ECGenParameterSpec(type));
        } else if (type.equals("RSA")) {
            generator.initialize(2048);
        }
        return generator.generateKeyPair();
    }

    /** A gateway only forwards bytes, so each server can act as its own gateway. */
    private static final class OwnGateway implements GatewayRoutes {
        @Override
        public boolean isBehindGateway(ServerAddress server) {
            return true;
        }

        @Override
        public List<InetSocketAddress> gateways(ServerAddress server) {
            return List.of(server.address());
        }

        @Override
        public void resolve(InetSocketAddress gateway, Consumer<@Nullable InetSocketAddress> done) {
            done.accept(gateway);
        }

        @Override
        public void failed(ServerAddress server, InetSocketAddress gateway) {}
    }

    /** Shows each new engine to the test. */
    private record Observed(InternalTls tls, Consumer<SSLEngine> observer) implements TransportSecurity {

        private SSLEngine observe(SSLEngine engine) {
            observer.accept(engine);
            return engine;
        }

        @Override
        public SSLEngine newServerEngine(Start start) throws SSLException {
            return observe(tls.newServerEngine(start));
        }

        @Override
        public SSLEngine newClientEngine(ServerAddress server, TlsLibrary preferred) throws SSLException {
            return observe(tls.newClientEngine(server, preferred));
        }

        @Override
        public SSLEngine newGatewayEngine(ServerAddress server, String alpn, TlsLibrary preferred) throws SSLException {
            return observe(tls.newGatewayEngine(server, alpn, preferred));
        }

        @Override
        public boolean acceptsNativeTls() {
            return tls.acceptsNativeTls();
        }

        @Override
        public boolean isRequired() {
            return tls.isRequired();
        }

        @Override
        public boolean usesTls(ServerAddress server) {
            return tls.usesTls(server);
        }

        @Override
        public @Nullable String admit(Channel channel, SSLSession session) {
            return tls.admit(channel, session);
        }

        @Override
        public @Nullable String enrolledNode(SSLSession session) {
            return tls.enrolledNode(session);
        }

        @Override
        public String reason(SSLException failure) {
            return tls.reason(failure);
        }

        @Override
        public @Nullable String serverRejection(@Nullable SSLSession session) {
            return tls.serverRejection(session);
        }
    }
}
