package dev.praetor.agent.tls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.praetor.agent.config.TlsConfig;
import dev.praetor.agent.config.TlsVersion;
import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.Issuer;
import dev.praetor.base.pki.KeySpec;
import dev.praetor.base.pki.SigningKey;
import dev.praetor.base.pki.SubjectNames;
import dev.praetor.base.tls.CaCertificates;
import dev.praetor.base.tls.EphemeralCa;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.TlsException;
import dev.praetor.base.tls.TlsLibrary;
import dev.praetor.model.connect.SpiffeId;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.TransportSecurity.Start;
import io.netty.util.ReferenceCountUtil;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A workload can get a mesh certificate with any DNS name, so each one here claims {@code server.dc1.consul}. */
@ParameterizedClass
@EnumSource(TlsLibrary.class)
class MeshRestrictionTest {

    private static final String SERVER_NAME = "server.dc1.consul";
    private static final SpiffeId AGENT = new SpiffeId.Agent("id.consul", "dc1", "n1");
    private static final SpiffeId SERVICE = new SpiffeId.Service("id.consul", "dc1", "web");
    private static final ServerAddress ADDRESS =
            new ServerAddress("dc1", "n", new InetSocketAddress("127.0.0.1", 1), true);
    private final Issuer.Terms terms = new Issuer.Terms(
            BigInteger.TWO, Instant.now().minusSeconds(60), Instant.now().plusSeconds(3600));

    private final EphemeralCa configured = new EphemeralCa("agents");
    private final Identity serverIdentity = configured.issue(SERVER_NAME, SERVER_NAME);
    private final SigningKey meshKey = SigningKey.generate(KeySpec.DEFAULT);
    private final Certificate meshRoot = Issuer.root(meshKey, "mesh", "spiffe://id.consul", terms);

    private final TlsLibrary library;

    MeshRestrictionTest(TlsLibrary library) {
        assumeThat(library).isLessThanOrEqualTo(TlsLibrary.fastest());
        this.library = library;
    }

    /**
     * @param sharedRoot whether the mesh's root is also in {@code ca_file}
     */
    @ParameterizedTest
    @CsvSource({"true,false", "false,false", "true,true", "false,true"})
    void meshCertificateAuthenticatesAnAgentButNeverAServer(boolean verifyHostname, boolean sharedRoot)
            throws Exception {
        InternalTls server = tls(serverIdentity, verifyHostname, sharedRoot);
        InternalTls agent = tls(meshIdentity(AGENT), verifyHostname, sharedRoot);
        InternalTls service = tls(meshIdentity(SERVICE), verifyHostname, sharedRoot);

        SSLSession fromServer = handshake(server, server, Start.ANNOUNCED);
        assertThat(fromServer).isNotNull();
        assertThat(server.serverRejection(fromServer)).isNull();
        assertThat(handshake(server, server, Start.NATIVE)).isNotNull();

        SSLSession fromAgent = handshake(agent, server, Start.ANNOUNCED);
        assertThat(fromAgent).as("RPC from an agent").isNotNull();
        assertThat(server.serverRejection(fromAgent)).as("Raft").isEqualTo(MeshRestriction.NOT_A_SERVER);
        assertThat(handshake(agent, server, Start.NATIVE))
                .as("WAN through gateways")
                .isNull();
        assertThat(handshake(server, agent, Start.ANNOUNCED))
                .as("dialed as a server")
                .isNull();
        assertThat(handshake(service, server, Start.ANNOUNCED))
                .as("RPC from a service")
                .isNull();
    }

    private Identity meshIdentity(SpiffeId id) throws TlsException {
        SigningKey key = SigningKey.generate(KeySpec.DEFAULT);
        Certificate leaf = Issuer.of(meshRoot, meshKey)
                .leaf(key.publicKey(), new SubjectNames(List.of(id.uri()), List.of(SERVER_NAME), List.of()), terms);
        return Identity.of(leaf.pem().getBytes(UTF_8), key.pem().getBytes(UTF_8));
    }

    private InternalTls tls(Identity identity, boolean verifyHostname, boolean sharedRoot) throws TlsException {
        TlsConfig.Listener listener = new TlsConfig.Listener(
                "", "", "own.pem", "", TlsVersion.TLS_1_2, List.of(), List.of(), true, true, verifyHostname, false);
        List<X509Certificate> mesh = CaCertificates.certificates(meshRoot.pem().getBytes(UTF_8));
        return InternalTls.of(
                new TlsConfig(listener, listener, listener, "", false),
                "dc1",
                "consul",
                identity,
                AutoTls.union(List.of(configured.certificate()), sharedRoot ? mesh : List.of()),
                new AutoTls(null, mesh, List.of(), false),
                false,
                () -> library);
    }

    /** Returns the listener's session, or null if either side rejects the other. */
    private @Nullable SSLSession handshake(InternalTls dialer, InternalTls listener, Start start) throws SSLException {
        SSLEngine client = dialer.newClientEngine(ADDRESS, library);
        SSLEngine server = listener.newServerEngine(start);
        ByteBuffer toServer = ByteBuffer.allocate(1 << 17);
        ByteBuffer toClient = ByteBuffer.allocate(1 << 17);
        try {
            for (int round = 0; round < 20; round++) {
                step(client, toClient, toServer);
                step(server, toServer, toClient);
            }
            assertThat(server.getSession().getPeerCertificates()).isNotEmpty();
            return server.getSession();
        } catch (SSLException rejected) {
            return null;
        } finally {
            ReferenceCountUtil.release(client);
        }
    }

    private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
        engine.unwrap(in.flip(), ByteBuffer.allocate(1 << 16));
        in.compact();
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
        engine.wrap(ByteBuffer.allocate(0), out);
    }
}
