package dev.praetor.agent.autoconfig;

import dev.praetor.agent.acl.AgentTokens;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.Settings;
import dev.praetor.agent.config.key.EnrollmentKeys;
import dev.praetor.agent.connect.MeshCertificates;
import dev.praetor.agent.start.StartException;
import dev.praetor.agent.tls.AgentTls;
import dev.praetor.agent.tls.AutoTls;
import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.pki.Validity;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Clock;
import dev.praetor.base.tls.TlsException;
import dev.praetor.mesh.leaf.LeafKey;
import dev.praetor.mesh.leaf.LeafManager;
import dev.praetor.mesh.leaf.Watch;
import dev.praetor.model.connect.CASignRequest;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.model.connect.IssuedCertBuilder;
import dev.praetor.model.connect.LeafRequest;
import dev.praetor.model.connect.SignedResponse;
import dev.praetor.model.connect.SignedResponseCodec;
import dev.praetor.model.connect.SpiffeId;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.EnrollmentMethods;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Obtains a client agent's certificate with {@code auto_encrypt} or {@code auto_config}, and keeps it current
 * (semantics.md 14.3). Renewals use ordinary RPCs. If the certificate expires anyway, the agent enrolls again.
 * Thread-safe.
 */
public final class ClientEnrollment implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("agent.auto_config");

    private final RuntimeConfig config;
    private final AgentTls tls;
    private final Clock clock;
    private final boolean autoConfig;
    private final LeafKey key;
    private final EnrollmentServers servers;
    private final EnrollmentClient client;
    private final AutoConfigFile file;

    /** Applies changes in order, off the event loops. */
    private final ExecutorService worker =
            Executors.newSingleThreadExecutor(Thread.ofVirtual().factory());

    private final AtomicBoolean enrolling = new AtomicBoolean();
    private final List<Watch> watches = new CopyOnWriteArrayList<>();
    private volatile SignedResponse current = SignedResponseCodec.ZERO;
    private volatile byte[] configFile = "{}".getBytes(StandardCharsets.UTF_8);

    /** The {@code auto_config} response, or null. Owned by the caller of {@link #enroll}, then by the worker. */
    private @Nullable AutoConfigResponse response;

    /**
     * @param tls receives the certificates
     * @throws StartException if no server address is configured
     */
    public ClientEnrollment(RuntimeConfig config, AgentTls tls, Clock clock) throws StartException {
        this.config = config;
        this.tls = tls;
        this.clock = clock;
        this.autoConfig = config.settings().get(EnrollmentKeys.AUTO_CONFIG_ENABLED);
        this.key = key(config, autoConfig);
        this.servers = EnrollmentServers.of(config, autoConfig);
        this.client = new EnrollmentClient(config, tls.internal(), servers::resolve);
        this.file = new AutoConfigFile(autoConfig ? config.node().dataDirectory() : null);
    }

    private static LeafKey key(RuntimeConfig config, boolean autoConfig) {
        Settings settings = config.settings();
        List<String> names = new ArrayList<>(List.of("localhost"));
        names.addAll(
                settings.get(autoConfig ? EnrollmentKeys.AUTO_CONFIG_DNS_SANS : EnrollmentKeys.AUTO_ENCRYPT_DNS_SAN));
        // Invalid addresses were reported when the configuration was loaded.
        List<InetAddress> addresses = Stream.concat(
                        Stream.of("127.0.0.1", "::1"),
                        settings
                                .get(
                                        autoConfig
                                                ? EnrollmentKeys.AUTO_CONFIG_IP_SANS
                                                : EnrollmentKeys.AUTO_ENCRYPT_IP_SAN)
                                .stream())
                .filter(address -> NetUtil.isValidIpV4Address(address) || NetUtil.isValidIpV6Address(address))
                .map(InetAddress::ofLiteral)
                .toList();
        return new LeafKey(
                LeafKey.Kind.AGENT, config.node().datacenter(), config.node().name(), names, addresses);
    }

    /** Loads or requests the first certificate. Blocks until a server issues one. */
    public void enroll() throws InterruptedException, TlsException {
        AutoConfigResponse stored = file.read();
        BooleanSupplier needed = () -> stored == null || !isValid(stored.certificates());
        if (needed.getAsBoolean()) {
            AgentTokens tokens = new AgentTokens(config.node().dataDirectory());
            tokens.load(config.settings());
            request(tokens::ofAgent, needed);
        }
        if (stored != null && response == null) {
            LOG.info("Using the persisted auto-config settings");
            response = stored;
            use(stored.certificates());
        }
        if (response != null) {
            configFile = response.configFile(servers);
        }
    }

    /** Returns the settings from the servers as a JSON configuration file, which local files override. */
    public byte[] configFile() {
        return configFile.clone();
    }

    /** Gives up if a corrected clock makes the old certificate valid, because the intro token may have expired. */
    private void request(Supplier<String> token, BooleanSupplier needed) throws InterruptedException, TlsException {
        if (current.issuedCert().certPem().isEmpty() && tls.internalCas().isEmpty()) {
            LOG.warn("No ca_file or ca_path is set, so the server that issues the first certificate is not verified");
        }
        LeafRequest leaf = LeafRequest.generate(key.id(SpiffeId.Agent.UNKNOWN_HOST), key.dnsNames(), key.addresses());
        SignedResponse signed;
        if (autoConfig) {
            Bytes encoded = client.call(EnrollmentMethods.AUTO_CONFIG, () -> autoConfigRequest(leaf), needed);
            if (encoded == null) {
                return;
            }
            response = AutoConfigProto.decode(AutoConfigProto.RESPONSE, encoded);
            signed = response.certificates();
        } else {
            signed = client.call(
                    EnrollmentMethods.AUTO_ENCRYPT,
                    () -> new CASignRequest(key.datacenter(), leaf.csrPem(), new WriteRequest(token.get())),
                    needed);
            if (signed == null) {
                return;
            }
        }
        use(with(
                signed,
                IssuedCertBuilder.from(signed.issuedCert())
                        .privateKeyPem(leaf.privateKeyPem())
                        .build(),
                signed.connectCaRoots()));
        persist();
        LOG.info("automatically upgraded to TLS");
    }

    /** Stores the {@code auto_config} response with the current certificate and roots. */
    private void persist() {
        if (response != null) {
            file.write(response.withCertificate(current.issuedCert()).withRoots(current.connectCaRoots()));
        }
    }

    private Bytes autoConfigRequest(LeafRequest leaf) throws IOException {
        return Bytes.wrap(AutoConfigProto.REQUEST.encode(new AutoConfigProto.Request(
                key.datacenter(), key.name(), "", introToken().strip(), leaf.csrPem(), "")));
    }

    private String introToken() throws IOException {
        String token = System.getenv().getOrDefault("CONSUL_INTRO_TOKEN", "");
        if (token.isEmpty()) {
            token = config.settings().get(EnrollmentKeys.INTRO_TOKEN);
        }
        if (!token.isEmpty()) {
            return token;
        }
        String path = config.settings().get(EnrollmentKeys.INTRO_TOKEN_FILE);
        try {
            return Files.readString(Path.of(path));
        } catch (IOException e) {
            throw new IOException("cannot read auto_config.intro_token_file " + GoQuote.quote(path), e);
        }
    }

    /**
     * Follows renewals and root rotations until closed.
     *
     * @param token supplies the agent token
     */
    public void keepCurrent(MeshCertificates certificates, Supplier<String> token) {
        LeafManager leaves = certificates.leaves();
        leaves.adopt(key, current.issuedCert(), current.connectCaRoots());
        Runnable recover = () -> enrollAgainIfInvalid(leaves, token);
        watches.add(certificates.roots().watch(listener(this::rootsChanged, recover)));
        watches.add(leaves.watch(key, token, listener(this::certificateChanged, recover)));
    }

    private interface Update<T> {
        void apply(T value) throws TlsException;
    }

    private <T> Watch.Listener<T> listener(Update<T> update, Runnable onFailure) {
        return new Watch.Listener<>() {
            @Override
            public void changed(T value) {
                submit(() -> {
                    try {
                        update.apply(value);
                    } catch (TlsException e) {
                        LOG.atError()
                                .addKeyValue("error", e.getMessage())
                                .log("Failed to update the agent certificate");
                    }
                });
            }

            @Override
            public void failed(Throwable cause) {
                onFailure.run();
            }
        };
    }

    private void rootsChanged(IndexedCARoots roots) throws TlsException {
        if (roots.active() != null) {
            use(with(current, current.issuedCert(), roots));
            persist();
        }
    }

    private void certificateChanged(IssuedCert issued) throws TlsException {
        if (!issued.certPem().equals(current.issuedCert().certPem())) {
            use(with(current, issued, current.connectCaRoots()));
            persist();
            LOG.atInfo().addKeyValue("expires", issued.validBefore()).log("Renewed the agent certificate");
        }
    }

    private void enrollAgainIfInvalid(LeafManager leaves, Supplier<String> token) {
        if (isValid(current) || !enrolling.compareAndSet(false, true)) {
            return;
        }
        submit(() -> {
            try {
                LOG.warn("The agent certificate has expired or is not valid yet; requesting a new one without it");
                request(token, () -> !isValid(current));
                leaves.adopt(key, current.issuedCert(), current.connectCaRoots());
            } catch (TlsException e) {
                LOG.atError().addKeyValue("error", e.getMessage()).log("Failed to replace the agent certificate");
            } catch (InterruptedException closing) {
                Thread.currentThread().interrupt();
            } finally {
                enrolling.set(false);
            }
        });
    }

    private synchronized void submit(Runnable task) {
        if (!worker.isShutdown()) {
            worker.execute(() -> Tasks.run("auto_config", task));
        }
    }

    private void use(SignedResponse signed) throws TlsException {
        tls.use(AutoTls.of(signed));
        current = signed;
    }

    private boolean isValid(SignedResponse signed) {
        Instant now = Instant.ofEpochMilli(clock.wallMillis());
        return now.isBefore(signed.issuedCert().validBefore())
                && !Validity.isPostdated(signed.issuedCert().validAfter(), now);
    }

    private static SignedResponse with(SignedResponse signed, IssuedCert certificate, IndexedCARoots roots) {
        return new SignedResponse(certificate, roots, signed.manualCaRoots(), "", signed.verifyServerHostname());
    }

    @Override
    public void close() {
        watches.forEach(Watch::close);
        synchronized (this) {
            worker.shutdownNow();
        }
    }
}
