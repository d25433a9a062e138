package dev.praetor.agent.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.agent.config.TlsConfig;
import dev.praetor.agent.config.TlsVersion;
import dev.praetor.base.log.LogFormat;
import dev.praetor.base.log.LogSystem;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.tls.CertificateAuthority;
import dev.praetor.base.tls.CertificateContent;
import dev.praetor.base.tls.EphemeralCa;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.PemText;
import dev.praetor.base.tls.TlsException;
import dev.praetor.base.tls.TlsLibrary;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.RpcObserver;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.TransportSecurity;
import dev.praetor.rpc.client.ConnectionPool;
import dev.praetor.rpc.client.DialListener;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.rpc.client.PoolSettings;
import dev.praetor.rpc.port.PortLimits;
import dev.praetor.rpc.port.PortServices;
import dev.praetor.rpc.port.ServerPort;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.SimpleChannelInboundHandler;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.event.Level;

/**
 * {@code tls.internal_rpc} on an in-process server port (config.md section 4, wire-rpc.md section 1), with the log
 * messages of Consul 1.21.4.
 */
@ParameterizedClass
@EnumSource(TlsLibrary.class)
class InternalTlsTest {

    private final EphemeralCa ca = new EphemeralCa("authority");
    private final EphemeralCa otherCa = new EphemeralCa("stranger");
    private final Identity server = ca.issue("server.dc1.consul", "server.dc1.consul");
    private final Identity client = ca.issue("client.dc1.consul", "client.dc1.consul");
    private final Loops loops = Loops.create(1);
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final NodeConnections connections = new NodeConnections();

    private LogSystem.Attachment log;
    private @Nullable ServerPort port;
    private volatile TransportSecurity serverSecurity = TransportSecurity.PLAIN;
    private InetSocketAddress address;

    private final TlsLibrary library;

    InternalTlsTest(TlsLibrary library) {
        assumeThat(library).isLessThanOrEqualTo(TlsLibrary.fastest());
        this.library = library;
    }

    private InternalTls tls(String rules, @Nullable Identity identity, EphemeralCa trusted) throws TlsException {
        boolean hostname = rules.contains("hostname");
        TlsConfig.Listener listener = new TlsConfig.Listener(
                "",
                "",
                "own.pem",
                "",
                TlsVersion.TLS_1_2,
                List.of(),
                List.of(),
                rules.contains("incoming"),
                hostname || rules.contains("outgoing"),
                hostname,
                false);
        return InternalTls.of(
                new TlsConfig(listener, listener, listener, "", false),
                "dc1",
                "consul",
                identity,
                List.of(trusted.certificate()),
                AutoTls.NONE,
                false,
                () -> library);
    }

    @BeforeEach
    @SuppressWarnings("FutureReturnValueIgnored") // the client sees what is sent
    void listen() throws Exception {
        log = LogSystem.current()
                .attach(Level.WARN, LogFormat.TEXT, line -> lines.add(new String(line, StandardCharsets.UTF_8)));
        PortServices services = new PortServices((method, body, origin) -> Reply.of(body));
        services.takeover(
                PortProtocol.RAFT,
                (channel, origin) -> channel.writeAndFlush(Unpooled.copiedBuffer("raft", StandardCharsets.UTF_8)));
        port = new ServerPort(
                loops,
                services,
                () -> PortLimits.DEFAULT,
                new LiveTransport(() -> serverSecurity, connections),
                RpcObserver.NONE);
        address = port.bind(new InetSocketAddress("127.0.0.1", 0));
    }

    @AfterEach
    void close() {
        port.close();
        loops.close();
        log.close();
    }

    /**
     * Returns the Raft handler's response or the connection error, or an empty string if the server closed the
     * connection.
     */
    private String raft(TransportSecurity security) throws Exception {
        CompletableFuture<String> outcome = new CompletableFuture<>();
        ServerAddress target = new ServerAddress("dc1", "n", address, true);
        new Dialer(loops, security).dial(target, PortProtocol.RAFT, new DialListener() {
            @Override
            public void connected(Channel channel) {
                channel.pipeline().addLast(new FirstBytesHandler(outcome));
            }

            @Override
            public void failed(CallFailedException cause) {
                outcome.complete(cause.getMessage());
            }
        });
        return outcome.get(30, TimeUnit.SECONDS);
    }

    /** Reads the first bytes received. */
    @SuppressWarnings("FutureReturnValueIgnored") // closing has no outcome worth waiting for
    private static final class FirstBytesHandler extends ChannelInboundHandlerAdapter {

        private final CompletableFuture<String> outcome;

        FirstBytesHandler(CompletableFuture<String> outcome) {
            this.outcome = outcome;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            outcome.complete(bytes.toString(StandardCharsets.UTF_8));
            bytes.release();
            context.close();
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            outcome.complete("");
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            outcome.complete(String.valueOf(cause.getMessage()));
        }
    }

    private InternalTls enrolled(String node) throws TlsException {
        KeyPair keys = CertificateAuthority.newKeys();
        X509Certificate certificate = ca.sign(
                EphemeralCa.content(node)
                        .dnsName("server.dc1.consul")
                        .uri("praetor://node/" + node + "/id")
                        .build(),
                keys.getPublic());
        return tls(
                "incoming hostname",
                Identity.of(
                        PemText.of(certificate).getBytes(StandardCharsets.UTF_8),
                        PemText.ofPrivate(keys).getBytes(StandardCharsets.UTF_8)),
                ca);
    }

    @Test
    void revokedNodeIsRejectedInBothDirections() throws Exception {
        serverSecurity = enrolled("s1");
        InternalTls other = enrolled("s3");
        NodeConnections outbound = new NodeConnections();

        connections.enforce(claim -> claim.name().equals("s2"));
        outbound.enforce(claim -> claim.name().equals("s1"));

        assertThat(raft(other)).isEqualTo("raft");
        assertThat(raft(enrolled("s2"))).isNotEqualTo("raft");
        assertLogged("the certificate of node \"s2\" is revoked");
        assertThat(raft(new LiveTransport(() -> other, outbound)))
                .contains("the certificate of node \"s1\" is revoked");
    }

    @Test
    void revokedNodeIsToldWhyAndGetsNoResponse() throws Exception {
        serverSecurity = enrolled("s1");
        connections.enforce(claim -> claim.name().equals("s2"));
        CompletableFuture<Outcome<byte[]>> outcome = new CompletableFuture<>();

        try (ConnectionPool pool = new ConnectionPool(new Dialer(loops, enrolled("s2")), PoolSettings.CLIENT)) {
            byte[] nil = {(byte) 0xc0};
            pool.call(new ServerAddress("dc1", "s1", address, true), "Status.Ping", nil, Duration.ofMinutes(1))
                    .whenDone(outcome::complete);

            assertThat(outcome.get())
                    .isInstanceOfSatisfying(
                            Outcome.Failure.class,
                            failure -> assertThat(failure.cause())
                                    .hasMessage(
                                            "Permission denied: the certificate of node \"s2\" is revoked, because the"
                                                    + " node was removed or replaced; join it again with a new join"
                                                    + " token"));
        }
    }

    @Test
    void revocationClosesAnOpenConnection() throws Exception {
        serverSecurity = enrolled("s1");
        CompletableFuture<Channel> served = new CompletableFuture<>();
        new Dialer(loops, enrolled("s2"))
                .dial(new ServerAddress("dc1", "n", address, true), PortProtocol.RAFT, new DialListener() {
                    @Override
                    public void connected(Channel channel) {
                        channel.pipeline().addLast(new SimpleChannelInboundHandler<ByteBuf>() {
                            @Override
                            protected void channelRead0(ChannelHandlerContext context, ByteBuf greeting) {
                                served.complete(channel);
                            }
                        });
                    }

                    @Override
                    public void failed(CallFailedException cause) {
                        served.completeExceptionally(cause);
                    }
                });
        Channel channel = served.get(30, TimeUnit.SECONDS);

        connections.enforce(claim -> claim.name().equals("s2"));

        await().until(() -> !channel.isOpen());
    }

    private void assertLogged(String... fragments) {
        await().atMost(Duration.ofSeconds(10))
                .untilAsserted(() -> assertThat(lines)
                        .anySatisfy(line ->
                                assertThat(line).contains("agent.server.rpc: ").contains(fragments)));
    }

    @Test
    void usesMutualTlsWithFullVerification() throws Exception {
        serverSecurity = tls("incoming outgoing hostname", server, ca);
        assertThat(raft(serverSecurity)).isEqualTo("raft");
        assertThat(lines).isEmpty();
        assertThat(serverSecurity.acceptsNativeTls()).isTrue();
        assertThat(serverSecurity.isRequired()).isTrue();
    }

    @Test
    void rejectsPlaintextAndClientsWithoutATrustedCertificate() throws Exception {
        serverSecurity = tls("incoming", server, ca);
        assertThat(raft(TransportSecurity.PLAIN)).isEmpty();
        assertLogged("[WARN]", "Non-TLS connection attempted with VerifyIncoming set: conn=from=127.0.0.1:");
        assertThat(raft(tls("outgoing", null, ca))).isNotEqualTo("raft");
        assertLogged(
                "[ERROR]",
                "failed to read byte: conn=from=127.0.0.1:",
                "error=\"tls: client didn't provide a certificate\"");
        // Use a CA with the same name, so that the client offers its certificate.
        raft(tls("outgoing", new EphemeralCa("authority").issue("x", "x"), ca));
        assertLogged(
                "[ERROR]",
                "failed to read byte: conn=from=127.0.0.1:",
                "tls: failed to verify certificate: x509: certificate signed by unknown authority");
    }

    /** The peer only reports a bad certificate. */
    @Test
    void reportsAnExpiredLocalCertificateOnBothSides() throws Exception {
        Duration before = Duration.ofDays(-9);
        CertificateContent old = EphemeralCa.content("old", before, Duration.ofDays(-1))
                .hosts("server.dc1.consul")
                .build();
        KeyPair keys = CertificateAuthority.newKeys();
        Identity expired = new Identity(List.of(ca.sign(old, keys.getPublic())), keys.getPrivate());
        String fragments = "cert_file own.pem expired on ";
        serverSecurity = tls("incoming", server, ca);
        assertThat(raft(tls("outgoing", expired, ca))).startsWith(fragments);
        serverSecurity = tls("", expired, ca);
        assertThat(raft(tls("outgoing", client, ca))).contains("certificate has expired or is not yet valid");
        assertLogged("failed to read byte", fragments);
        // Simulate a reload.
        serverSecurity = tls("incoming", server, ca);
        assertThat(raft(tls("outgoing", client, ca))).isEqualTo("raft");
    }

    @Test
    void hostnameVerificationRestrictsRaftToLocalServers() throws Exception {
        for (String rules : List.of("incoming hostname", "hostname")) {
            serverSecurity = tls(rules, server, ca);
            lines.clear();
            assertThat(raft(tls("hostname", server, ca))).as(rules).isEqualTo("raft");
            assertThat(lines).isEmpty();
            assertThat(raft(tls("outgoing", client, ca))).as(rules).isEmpty();
            assertLogged(
                    "AuthorizeServerConn failed certificate validation for certificate with a SAN.DNSName of"
                            + " server.dc1.consul: x509: certificate is valid for client.dc1.consul, not"
                            + " server.dc1.consul: from=127.0.0.1:",
                    "operation=\"raft RPC\"");
        }
        assertThat(raft(tls("outgoing", null, ca))).isEmpty();
        assertLogged("client didn't provide a certificate", "set cert_file; remove verify_server_hostname here");
        assertThat(raft(TransportSecurity.PLAIN)).isEmpty();
        assertLogged("connection is not over TLS", "set verify_outgoing; remove verify_server_hostname here");
    }

    @Test
    void verifiesServersOnOutgoingConnections() throws Exception {
        serverSecurity = tls("", client, ca);
        assertThat(raft(tls("outgoing", null, ca))).isEqualTo("raft");
        assertThat(raft(tls("hostname", null, ca)))
                .isEqualTo("failed to get conn: tls: failed to verify certificate: x509: certificate is valid for"
                        + " client.dc1.consul, not server.dc1.consul");
        assertThat(raft(tls("outgoing", null, otherCa)))
                .isEqualTo("failed to get conn: x509: certificate signed by unknown authority");
        assertLogged("error=\"remote error: tls: unknown certificate\"");
        serverSecurity = tls("", server, ca);
        assertThat(raft(tls("hostname", null, ca))).isEqualTo("raft");
        assertThat(raft(tls("", null, ca))).isEqualTo("raft");
    }

    @Test
    void cannotServeTlsWithoutACertificate() throws Exception {
        InternalTls withoutCertificate = tls("", null, ca);
        serverSecurity = withoutCertificate;
        assertThat(withoutCertificate.hasCertificate()).isFalse();
        assertThat(withoutCertificate.acceptsNativeTls()).isFalse();
        assertThatThrownBy(() -> withoutCertificate.newServerEngine(TransportSecurity.Start.ANNOUNCED))
                .isInstanceOf(SSLException.class)
                .hasMessage("tls: no certificates configured");
        assertThat(raft(tls("outgoing", null, ca))).doesNotContain("raft");
        assertLogged("failed to read byte: conn=from=127.0.0.1:", "error=\"tls: no certificates configured\"");
    }

    @Test
    void requiresCertificatesForNativeTls() throws Exception {
        InternalTls lax = tls("", server, ca);
        assertThat(lax.newServerEngine(TransportSecurity.Start.NATIVE).getNeedClientAuth())
                .isTrue();
        assertThat(lax.newServerEngine(TransportSecurity.Start.ANNOUNCED).getNeedClientAuth())
                .isFalse();
        InternalTls strict = tls("incoming", server, ca);
        assertThat(strict.newServerEngine(TransportSecurity.Start.ANNOUNCED).getNeedClientAuth())
                .isTrue();
        assertThat(strict.newServerEngine(TransportSecurity.Start.INSECURE).getNeedClientAuth())
                .isFalse();
    }

    @Test
    void reloadAffectsOnlyNewConnections() throws Exception {
        serverSecurity = tls("incoming", server, ca);
        CompletableFuture<Channel> open = new CompletableFuture<>();
        ServerAddress target = new ServerAddress("dc1", "n", address, true);
        new Dialer(loops, tls("outgoing", client, ca)).dial(target, PortProtocol.RAFT, new DialListener() {
            @Override
            public void connected(Channel channel) {
                open.complete(channel);
            }

            @Override
            public void failed(CallFailedException cause) {
                open.completeExceptionally(cause);
            }
        });
        Channel established = open.get(30, TimeUnit.SECONDS);
        serverSecurity = tls("incoming", otherCa.issue("server.dc1.consul", "server.dc1.consul"), otherCa);
        assertThat(raft(tls("outgoing", client, ca))).contains("unknown authority");
        assertThat(raft(tls("outgoing", otherCa.issue("x", "x"), otherCa))).isEqualTo("raft");
        assertThat(established.isActive()).isTrue();
        established.close().sync();
    }
}
