package dev.praetor.agent.tls;

import dev.praetor.agent.config.TlsConfig;
import dev.praetor.base.tls.ClientTrust;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.ServerTrust;
import dev.praetor.base.tls.TlsEngines;
import dev.praetor.base.tls.TlsException;
import dev.praetor.base.tls.TlsFailure;
import dev.praetor.base.tls.TlsLibrary;
import dev.praetor.base.tls.TrustAll;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.TransportSecurity;
import dev.praetor.rpc.TransportSecurity.Start;
import dev.praetor.server.join.NodeClaim;
import io.netty.channel.Channel;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * TLS for incoming and outgoing RPC, with one set of loaded certificates ({@code tls.internal_rpc} over
 * {@code tls.defaults}). Immutable.
 *
 * <p>With {@code verify_server_hostname}, dialed servers and Raft peers must have a certificate for
 * {@code server.<datacenter>.<domain>}. Client certificates are therefore requested even without
 * {@code verify_incoming}, but are then required only for Raft. Consul checks them only with {@code verify_incoming}.
 *
 * <p>Certificates of the mesh CA authenticate client agents, and never servers ({@link MeshRestriction}).
 */
public final class InternalTls implements TransportSecurity {

    private final TlsConfig.Listener config;
    private final String serverName;
    private final String datacenter;
    private final String domain;
    private final boolean offered;
    private final boolean encryptsOutgoing;
    private final boolean verifiesHostname;
    private final boolean trustsMesh;

    /** Trusts only clients signed by the configured CAs; {@code null} without a certificate. */
    private final @Nullable TlsEngines strict;

    /** Like {@link #strict}, but also trusts agents with a mesh certificate. */
    private final @Nullable TlsEngines withAgents;

    /** Trusts any client; {@code null} without a certificate. */
    private final @Nullable TlsEngines lenient;

    /**
     * For outgoing connections; {@code null} if none uses TLS, because creating it takes a tenth of the startup
     * time.
     */
    private final @Nullable TlsEngines outgoing;

    private final TlsLibrary library;
    private final ClientTrust clients;
    private final @Nullable Identity identity;
    private final List<X509Certificate> cas;

    /** The expiry of this agent's certificate; {@code null} without one. */
    private final @Nullable CertificateExpiry expiry;

    private InternalTls(
            TlsConfig config,
            String datacenter,
            String domain,
            @Nullable Identity identity,
            List<X509Certificate> cas,
            AutoTls auto,
            boolean enrolls,
            Supplier<TlsLibrary> library)
            throws TlsException {
        this.config = config.internalRpc();
        this.serverName = config.serverName();
        this.datacenter = datacenter;
        this.domain = domain;
        this.offered = identity != null && !cas.isEmpty();
        this.clients = ClientTrust.of(cas);
        this.identity = identity;
        this.cas = cas;
        this.expiry = identity == null
                ? null
                : CertificateExpiry.ofChain(config.internalRpc().certificateFile(), identity.chain());
        this.encryptsOutgoing = this.config.verifyOutgoing() || enrolls;
        this.library = encryptsOutgoing ? library.get() : TlsLibrary.JDK;
        this.verifiesHostname = this.config.verifyServerHostname() || auto.verifyServerHostname();
        this.trustsMesh = !auto.meshCas().isEmpty();
        this.strict = identity == null ? null : engines(identity, MeshRestriction.servers(clients));
        this.withAgents = identity == null || !trustsMesh
                ? strict
                : engines(identity, MeshRestriction.agents(ClientTrust.of(AutoTls.union(cas, auto.meshCas()))));
        this.lenient = identity == null ? null : engines(identity, new TrustAll());
        // Without a CA file, an agent learns the servers' CAs from its first response.
        boolean firstContact = enrolls && cas.isEmpty() && auto.identity() == null;
        // A server forwards enrollment requests over TLS even without verify_outgoing.
        this.outgoing = encryptsOutgoing || trustsMesh
                ? engines(
                        auto.identity() == null ? identity : auto.identity(),
                        firstContact ? new TrustAll() : servers(AutoTls.union(cas, auto.serverCas())))
                : null;
    }

    /**
     * Creates the RPC TLS configuration.
     *
     * @param identity the client and server certificate, or {@code null}
     * @param cas the trusted CAs
     * @param domain the DNS domain, without leading or trailing dots
     */
    public static InternalTls of(
            TlsConfig config, String datacenter, String domain, @Nullable Identity identity, List<X509Certificate> cas)
            throws TlsException {
        return of(config, datacenter, domain, identity, cas, AutoTls.NONE, false, TlsLibrary::fastest);
    }

    /**
     * Creates the RPC TLS configuration of an agent that takes part in {@code auto_encrypt} or {@code auto_config}.
     *
     * @param enrolls whether this is a client agent that gets its certificate from the servers
     * @param library loads the library for outgoing connections; called only if they use TLS
     */
    static InternalTls of(
            TlsConfig config,
            String datacenter,
            String domain,
            @Nullable Identity identity,
            List<X509Certificate> cas,
            AutoTls auto,
            boolean enrolls,
            Supplier<TlsLibrary> library)
            throws TlsException {
        return new InternalTls(config, datacenter, domain, identity, List.copyOf(cas), auto, enrolls, library);
    }

    private X509ExtendedTrustManager servers(List<X509Certificate> trusted) throws TlsException {
        return MeshRestriction.servers(verifiesHostname ? ServerTrust.of(trusted) : ServerTrust.ofAnyName(trusted));
    }

    private TlsEngines engines(@Nullable Identity identity, X509ExtendedTrustManager trust) throws TlsException {
        return TlsEngines.verifyingWith(identity, trust, config.options());
    }

    /** Returns whether there is a certificate, which servers advertise with the {@code use_tls} tag. */
    public boolean hasCertificate() {
        return strict != null;
    }

    @Override
    public boolean acceptsNativeTls() {
        return offered;
    }

    @Override
    public boolean isRequired() {
        return config.verifyIncoming();
    }

    @Override
    public SSLEngine newServerEngine(Start start) throws SSLException {
        if (strict == null || withAgents == null || lenient == null) {
            throw new SSLException("tls: no certificates configured");
        }
        return switch (start) {
            case INSECURE -> lenient.server();
            case NATIVE -> requiringClientAuth(strict);
            case ANNOUNCED -> {
                if (isRequired()) {
                    yield requiringClientAuth(withAgents);
                }
                SSLEngine engine = lenient.server();
                engine.setWantClientAuth(config.verifyServerHostname());
                yield engine;
            }
        };
    }

    private static SSLEngine requiringClientAuth(TlsEngines engines) {
        SSLEngine engine = engines.server();
        engine.setNeedClientAuth(true);
        return engine;
    }

    @Override
    public boolean usesTls(ServerAddress server) {
        return encryptsOutgoing;
    }

    @Override
    public SSLEngine newClientEngine(ServerAddress server, TlsLibrary preferred) throws SSLException {
        if (outgoing == null) {
            throw new SSLException("tls: verify_outgoing is off");
        }
        int port = server.address().getPort();
        String unverified = serverName.isEmpty() ? server.address().getHostString() : serverName;
        try {
            return outgoing.client(
                    available(preferred),
                    verifiesHostname ? serverHostname(server.datacenter()) : unverified,
                    port,
                    verifiesHostname);
        } catch (TlsException e) {
            throw new SSLException(e.getMessage(), e);
        }
    }

    private TlsLibrary available(TlsLibrary preferred) {
        return preferred == library ? library : TlsLibrary.JDK;
    }

    @Override
    public SSLEngine newGatewayEngine(ServerAddress server, String alpn, TlsLibrary preferred) throws SSLException {
        if (!offered) {
            throw new SSLException("cannot dial via a mesh gateway when outgoing TLS is disabled");
        }
        String node = server.nodeName().equals("*") ? "" : server.nodeName() + ".";
        try {
            return engines(identity, MeshRestriction.servers(ServerTrust.of(cas)))
                    .routedClient(
                            available(preferred),
                            node + serverHostname(server.datacenter()),
                            server.address().getPort(),
                            alpn);
        } catch (TlsException e) {
            throw new SSLException(e.getMessage(), e);
        }
    }

    /** Explains a handshake failure. The peer only reports a bad certificate, so this says if it has expired. */
    @Override
    public String reason(SSLException failure) {
        String reason = TlsFailure.describe(failure);
        Instant now = Instant.now();
        return expiry != null && expiry.isExpired(now) && reason.startsWith("remote error: tls: ")
                ? expiry.describe(now) + "; see docs/operate/security/certificates.md#expired-certificates"
                : reason;
    }

    private String serverHostname(String ofDatacenter) {
        return "server." + ofDatacenter + "." + domain;
    }

    /** Revocations outlive a set of certificates, so {@link LiveTransport} checks them. */
    @Override
    public @Nullable String admit(Channel channel, SSLSession session) {
        return null;
    }

    @Override
    public @Nullable String enrolledNode(SSLSession session) {
        NodeClaim claim = NodeConnections.claim(session);
        return claim == null ? null : claim.name();
    }

    @Override
    public @Nullable String serverRejection(@Nullable SSLSession session) {
        if (session != null && presentedMeshCertificate(session)) {
            return MeshRestriction.NOT_A_SERVER;
        }
        if (!config.verifyServerHostname()) {
            return null;
        }
        String name = serverHostname(datacenter);
        String reason = reason(session, name);
        return reason == null
                ? null
                : "AuthorizeServerConn failed certificate validation for certificate with a SAN.DNSName of " + name
                        + ": " + reason;
    }

    private boolean presentedMeshCertificate(SSLSession session) {
        try {
            Certificate[] peerCertificates = session.getPeerCertificates();
            X509Certificate[] chain = Arrays.copyOf(peerCertificates, peerCertificates.length, X509Certificate[].class);
            if (trustsMesh && isRequired()) {
                // The handshake accepted the mesh's roots too, whatever names the certificate has.
                clients.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
            }
            return MeshRestriction.meshId(chain[0]) != null;
        } catch (SSLPeerUnverifiedException noCertificate) {
            return false;
        } catch (CertificateException notFromConfiguredCa) {
            return true;
        }
    }

    private @Nullable String reason(@Nullable SSLSession session, String name) {
        if (session == null) {
            return "connection is not over TLS. With verify_server_hostname, this server accepts Raft only from servers"
                    + " that set verify_outgoing; remove verify_server_hostname here until every server does";
        }
        try {
            Certificate[] peerCertificates = session.getPeerCertificates();
            return clients.rejection(
                    Arrays.copyOf(peerCertificates, peerCertificates.length, X509Certificate[].class), name);
        } catch (SSLPeerUnverifiedException noCertificate) {
            return "client didn't provide a certificate. With verify_server_hostname, this server accepts Raft only"
                    + " from servers that set cert_file; remove verify_server_hostname here until every server does";
        }
    }
}
