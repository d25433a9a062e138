package dev.praetor.agent.tls;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.TlsConfig;
import dev.praetor.agent.config.key.DnsKeys;
import dev.praetor.agent.config.key.EnrollmentKeys;
import dev.praetor.agent.config.key.HttpKeys;
import dev.praetor.base.Lists;
import dev.praetor.base.tls.CaCertificates;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.PemText;
import dev.praetor.base.tls.ServerTls;
import dev.praetor.base.tls.TlsException;
import dev.praetor.base.tls.TlsLibrary;
import dev.praetor.check.CheckTls;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.join.ClusterTrust;
import dev.praetor.rpc.TransportSecurity;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The certificates and CAs loaded from the configured files, for the HTTPS, gRPC and server ports and optionally for
 * checks, combined with those from the cluster ({@link AutoTls}). Thread-safe. A reload replaces all of them atomically
 * and does not affect open connections.
 */
public final class AgentTls {

    /** The certificate and CAs of one listener. */
    private record Material(@Nullable Identity identity, List<X509Certificate> cas) {

        /** Adds the mesh's roots and, if none is configured, its certificate. */
        Material with(AutoTls auto, boolean useCertificate) {
            return new Material(
                    identity == null && useCertificate ? auto.identity() : identity,
                    AutoTls.union(cas, auto.meshCas()));
        }

        /** Builds the TLS configuration of a client-facing port. */
        ServerTls serverTls(List<String> protocols, TlsConfig.Listener listener) throws TlsException {
            return ServerTls.of(
                    identity == null ? TlsLibrary.JDK : TlsLibrary.fastest(),
                    identity,
                    cas,
                    listener.options(),
                    listener.verifyIncoming(),
                    protocols);
        }

        /** Returns the validity periods of the certificates. */
        List<CertificateExpiry> expiries(TlsConfig.Listener listener) {
            List<CertificateExpiry> expiries = new ArrayList<>();
            if (identity != null) {
                expiries.add(CertificateExpiry.ofChain(listener.certificateFile(), identity.chain()));
            }
            if (!cas.isEmpty()) {
                List<X509Certificate> chain = identity == null ? List.of() : identity.chain();
                expiries.add(
                        listener.caFile().isEmpty()
                                ? CertificateExpiry.ofCas("ca_path", listener.caPath(), cas, chain)
                                : CertificateExpiry.ofCas("ca_file", listener.caFile(), cas, chain));
            }
            return expiries;
        }
    }

    /** The settings that affect TLS. */
    private record Settings(
            TlsConfig tls,
            String datacenter,
            String domain,
            boolean enrolls,
            boolean autoConfig,
            String enrollmentDirectory,
            boolean servesGrpc,
            boolean servesHttps,
            boolean http2) {

        static Settings of(RuntimeConfig config) {
            String domain = config.get(DnsKeys.DOMAIN);
            return new Settings(
                    config.tls(),
                    config.node().datacenter(),
                    domain.endsWith(".") ? domain.substring(0, domain.length() - 1) : domain,
                    AgentTls.enrolls(config),
                    config.get(EnrollmentKeys.AUTO_CONFIG_ENABLED),
                    config.get(EnrollmentKeys.DIRECTORY),
                    !config.network().grpcTls().isEmpty(),
                    !config.network().https().isEmpty(),
                    config.get(HttpKeys.ENABLE_HTTP2));
        }
    }

    /** The settings and the contents of the configured files. */
    private record Configured(
            Settings settings,
            Material internal,
            Material grpc,
            Material https,
            @Nullable ClusterTrust trust) {

        Stream<Identity> identities() {
            return Stream.of(internal, grpc, https).map(Material::identity).filter(Objects::nonNull);
        }

        /** The system's CAs are read on first use, so a reload cannot tell whether they have changed. */
        boolean usesSystemCas() {
            return settings.tls().forChecks() && internal.cas().isEmpty();
        }
    }

    /** The TLS configurations that result from the files and the cluster's material. */
    private record Loaded(
            Configured configured,
            AutoTls auto,
            ServerTls https,
            ServerTls grpc,
            CheckTls checks,
            InternalTls internal,
            List<CertificateExpiry> expiries) {}

    private final NodeConnections connections = new NodeConnections();

    /** Written under this object's lock. */
    private volatile Loaded loaded;

    private volatile Supplier<List<CARoot>> meshRoots = List::of;
    private volatile List<CARoot> trustedRoots = List.of();

    private AgentTls(Loaded loaded) {
        this.loaded = loaded;
    }

    /**
     * Loads the certificate files of all listeners.
     *
     * @throws TlsException with Consul's message, if a file is unusable
     */
    public static AgentTls load(RuntimeConfig config) throws TlsException {
        return new AgentTls(build(read(Settings.of(config), Stream.empty()), AutoTls.NONE));
    }

    /**
     * Reads the files again, and returns an action that switches to them. If their contents and the settings are
     * unchanged, nothing is rebuilt.
     *
     * @throws TlsException with Consul's message, if a file is unusable
     */
    public Runnable prepareReload(RuntimeConfig config) throws TlsException {
        Loaded before = loaded;
        Configured configured = read(Settings.of(config), before.configured().identities());
        boolean unchanged = configured.equals(before.configured()) && !configured.usesSystemCas();
        Loaded after = unchanged ? before : build(configured, before.auto());
        return () -> switchTo(after);
    }

    private synchronized void switchTo(Loaded next) {
        loaded = loaded.auto().equals(next.auto()) ? next : rebuild(next.configured(), loaded.auto());
    }

    /** Switches to a client agent's new certificate or roots. */
    public synchronized void use(AutoTls auto) {
        loaded = rebuild(loaded.configured(), auto);
    }

    /**
     * Makes a server trust client certificates of the mesh CA.
     *
     * @param roots reads the replicated state; called for each connection, so a new root is trusted at once
     */
    public void trustMesh(Supplier<List<CARoot>> roots) {
        meshRoots = roots;
    }

    /** Returns the configured CAs of the server port as PEM. */
    public List<String> internalCas() {
        return loaded.configured().internal().cas().stream().map(PemText::of).toList();
    }

    /** Returns the loaded {@link TrustFile}, or null. */
    public @Nullable ClusterTrust clusterTrust() {
        return loaded.configured().trust();
    }

    public NodeConnections connections() {
        return connections;
    }

    private Loaded current() {
        if (!meshRoots.get().equals(trustedRoots)) {
            synchronized (this) {
                List<CARoot> roots = meshRoots.get();
                if (!roots.equals(trustedRoots)) {
                    use(AutoTls.ofServer(roots));
                    trustedRoots = roots;
                }
            }
        }
        return loaded;
    }

    private static Loaded rebuild(Configured configured, AutoTls auto) {
        try {
            return build(configured, auto);
        } catch (TlsException e) {
            throw new IllegalStateException("cannot use the certificates of the mesh CA: " + e.getMessage(), e);
        }
    }

    /** Returns the current TLS configuration of the HTTPS port. */
    public ServerTls https() {
        return current().https();
    }

    /** Returns the current TLS configuration of the gRPC TLS port. */
    public ServerTls grpc() {
        return current().grpc();
    }

    /** Returns the current TLS configuration for checks. */
    public CheckTls checks() {
        return loaded.checks();
    }

    /** Returns the validity periods of the current certificates: one per file, and one if the servers issued one. */
    public List<CertificateExpiry> expiries() {
        return loaded.expiries();
    }

    /**
     * Returns the TLS configuration for incoming and outgoing RPC. A connection uses the certificates current when it
     * opens.
     */
    public TransportSecurity internal() {
        return new LiveTransport(() -> current().internal(), connections);
    }

    /** Returns whether a server may advertise TLS with the {@code use_tls} tag. */
    public boolean hasInternalCertificate() {
        return loaded.internal().hasCertificate();
    }

    private static Configured read(Settings settings, Stream<Identity> inUse) throws TlsException {
        TlsConfig config = settings.tls();
        boolean enrolls = settings.enrolls();
        ClusterTrust trust = readTrust(settings.enrollmentDirectory());
        Set<Identity> verified = inUse.collect(Collectors.toCollection(HashSet::new));
        // A listener with its own ca_file does not use the cluster CA.
        String clusterCa = config.internalRpc().caFile();
        return new Configured(
                settings,
                material(config.internalRpc(), enrolls, trust, verified),
                material(config.grpc(), enrolls, config.grpc().caFile().equals(clusterCa) ? trust : null, verified),
                material(config.https(), enrolls, config.https().caFile().equals(clusterCa) ? trust : null, verified),
                trust);
    }

    private static @Nullable ClusterTrust readTrust(String directory) throws TlsException {
        try {
            return directory.isEmpty() ? null : new TrustFile(Path.of(directory)).read();
        } catch (IOException e) {
            throw new TlsException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns whether the agent gets its certificate from the servers. */
    public static boolean enrolls(RuntimeConfig config) {
        return config.settings().get(EnrollmentKeys.AUTO_ENCRYPT_TLS)
                || config.settings().get(EnrollmentKeys.AUTO_CONFIG_ENABLED);
    }

    private static Loaded build(Configured configured, AutoTls auto) throws TlsException {
        Settings settings = configured.settings();
        TlsConfig config = settings.tls();
        Material internal = configured.internal();
        Material grpc = configured.grpc();
        Material https = configured.https();
        // Skip the TLS setup if the port is disabled.
        Material grpcMaterial =
                settings.servesGrpc() ? grpc.with(auto, config.grpc().useAutoCert()) : new Material(null, List.of());
        Material forChecks = internal.with(auto, true);
        CheckTls checks = config.forChecks()
                ? CheckTls.of(
                        forChecks.identity(),
                        forChecks.cas(),
                        config.internalRpc().minimumVersion().enabledProtocols())
                : CheckTls.PLAIN;
        InternalTls rpc = InternalTls.of(
                config,
                settings.datacenter(),
                settings.domain(),
                internal.identity(),
                internal.cas(),
                auto,
                settings.enrolls(),
                TlsLibrary::fastest);
        List<CertificateExpiry> expiries = Stream.of(
                        internal.expiries(config.internalRpc()),
                        grpc.expiries(config.grpc()),
                        https.expiries(config.https()))
                .flatMap(List::stream)
                .map(expiry -> expiry.enrolledIn(
                        settings.enrollmentDirectory(), config.internalRpc().caFile()))
                .distinct()
                .toList();
        List<String> httpsProtocols =
                settings.http2() ? List.of(ServerTls.HTTP_2, ServerTls.HTTP_1) : List.of(ServerTls.HTTP_1);
        return new Loaded(
                configured,
                auto,
                https.with(auto, settings.servesHttps()).serverTls(httpsProtocols, config.https()),
                grpcMaterial.serverTls(List.of(ServerTls.HTTP_2), config.grpc()),
                checks,
                rpc,
                Lists.concat(expiries, issuedExpiry(settings, auto)));
    }

    private static List<CertificateExpiry> issuedExpiry(Settings settings, AutoTls auto) {
        Identity issued = auto.identity();
        String setting = settings.autoConfig() ? "auto_config" : "auto_encrypt";
        return issued == null ? List.of() : List.of(CertificateExpiry.ofIssued(setting, issued.chain()));
    }

    private static Material material(
            TlsConfig.Listener listener, boolean enrolls, @Nullable ClusterTrust trust, Set<Identity> verified)
            throws TlsException {
        Identity identity = null;
        if (listener.hasCertificate()) {
            try {
                identity = Identity.load(listener.certificateFile(), listener.keyFile(), verified);
                verified.add(identity);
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
        if (listener.verifyIncoming() && identity == null && !enrolls) {
            throw new TlsException("VerifyIncoming requires either a Cert and Key pair in the configuration file, or"
                    + " auto_encrypt/auto_config be enabled");
        }
        return new Material(identity, trust == null ? cas : TrustFile.amend(cas, trust));
    }
}
