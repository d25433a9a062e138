package dev.praetor.agent.tls;

import dev.praetor.agent.check.CheckTls;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.TlsConfig;
import dev.praetor.base.tls.CaCertificates;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.ServerTls;
import dev.praetor.base.tls.TlsException;
import dev.praetor.base.tls.TlsLibrary;
import dev.praetor.rpc.TransportSecurity;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The certificates and CAs loaded from the configured files, for the HTTPS, gRPC and server ports and optionally for
 * checks. Thread-safe. A reload replaces all of them atomically and does not affect open connections.
 */
public final class AgentTls {

    /** The certificate and CAs of one listener. */
    private record Material(@Nullable Identity identity, List<X509Certificate> cas) {

        /** Builds the TLS configuration of a client-facing port. */
        ServerTls serverTls(String protocol, TlsConfig.Listener listener) throws TlsException {
            return ServerTls.of(
                    identity == null ? TlsLibrary.JDK : TlsLibrary.fastest(),
                    identity,
                    cas,
                    listener.minimumVersion().protocolsFromHere(),
                    listener.cipherSuites(),
                    listener.verifyIncoming(),
                    protocol);
        }

        /** Returns the validity periods of the certificates. */
        List<CertificateExpiry> terms(TlsConfig.Listener listener) {
            List<CertificateExpiry> terms = new ArrayList<>();
            if (identity != null) {
                terms.add(CertificateExpiry.ofChain(listener.certificateFile(), identity.chain()));
            }
            if (!cas.isEmpty()) {
                terms.add(
                        listener.caFile().isEmpty()
                                ? CertificateExpiry.ofCas("ca_path", listener.caPath(), cas)
                                : CertificateExpiry.ofCas("ca_file", listener.caFile(), cas));
            }
            return terms;
        }
    }

    /** The result of one load. */
    private record Loaded(
            ServerTls https, ServerTls grpc, CheckTls checks, InternalTls internal, List<CertificateExpiry> terms) {}

    private volatile Loaded loaded;

    private AgentTls(Loaded loaded) {
        this.loaded = loaded;
    }

    /**
     * Loads the certificate files of all listeners.
     *
     * @throws TlsException with Consul's message, if a file is unusable
     */
    public static AgentTls load(RuntimeConfig config) throws TlsException {
        return new AgentTls(read(config));
    }

    /** Switches to the certificates that {@code other} loaded. */
    public void become(AgentTls other) {
        loaded = other.loaded;
    }

    /** Returns the current TLS configuration of the HTTPS port. */
    public ServerTls https() {
        return loaded.https();
    }

    /** Returns the current TLS configuration of the gRPC TLS port. */
    public ServerTls grpc() {
        return loaded.grpc();
    }

    /** Returns the current TLS configuration for checks. */
    public CheckTls checks() {
        return loaded.checks();
    }

    /** Returns the validity periods of the current certificates, one per file. */
    public List<CertificateExpiry> terms() {
        return loaded.terms();
    }

    /**
     * Returns the TLS configuration for incoming and outgoing RPC. A connection uses the certificates current when it
     * opens.
     */
    public TransportSecurity internal() {
        return new LiveTransport(() -> loaded.internal());
    }

    /** Returns whether a server may advertise TLS with the {@code use_tls} tag. */
    public boolean hasInternalCertificate() {
        return loaded.internal().hasCertificate();
    }

    private static Loaded read(RuntimeConfig all) throws TlsException {
        TlsConfig config = all.tls();
        Material internal = material(config.internalRpc());
        Material grpc = material(config.grpc());
        Material https = material(config.https());
        // Skip the TLS setup if the port is disabled.
        Material served = all.network().grpcTls().isEmpty() ? new Material(null, List.of()) : grpc;
        CheckTls checks = config.forChecks()
                ? CheckTls.of(
                        internal.identity(),
                        internal.cas(),
                        config.internalRpc().minimumVersion().protocolsFromHere())
                : CheckTls.PLAIN;
        InternalTls rpc = InternalTls.of(
                config, all.node().datacenter(), domain(all.dns().domain()), internal.identity(), internal.cas());
        List<CertificateExpiry> terms = Stream.of(
                        internal.terms(config.internalRpc()), grpc.terms(config.grpc()), https.terms(config.https()))
                .flatMap(List::stream)
                .distinct()
                .toList();
        return new Loaded(
                https.serverTls(ServerTls.HTTP_1, config.https()),
                served.serverTls(ServerTls.HTTP_2, config.grpc()),
                checks,
                rpc,
                terms);
    }

    private static String domain(String configured) {
        return configured.endsWith(".") ? configured.substring(0, configured.length() - 1) : configured;
    }

    private static Material material(TlsConfig.Listener listener) throws TlsException {
        Identity identity = null;
        if (listener.hasCertificate()) {
            try {
                identity = Identity.load(listener.certificateFile(), listener.keyFile());
            } catch (TlsException e) {
                throw new TlsException(
                        "Failed to load cert/key pair: " + e.getMessage() + " (cert_file " + listener.certificateFile()
                                + ", key_file " + listener.keyFile() + ")",
                        e);
            }
        }
        List<X509Certificate> cas = CaCertificates.load(listener.caFile(), listener.caPath());
        if (listener.verifyOutgoing() && cas.isEmpty()) {
            throw new TlsException("VerifyOutgoing set but no CA certificates were provided");
        }
        if (listener.verifyIncoming() && cas.isEmpty()) {
            throw new TlsException("VerifyIncoming set but no CA certificates were provided");
        }
        if (listener.verifyIncoming() && identity == null) {
            throw new TlsException("VerifyIncoming requires either a Cert and Key pair in the configuration file, or"
                    + " auto_encrypt/auto_config be enabled");
        }
        return new Material(identity, cas);
    }
}
