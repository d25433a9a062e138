package dev.praetor.server.ca.vault;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.SigningRequest;
import dev.praetor.base.pki.SubjectNames;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.connect.CAConsulProviderState;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.settings.AwsSigner;
import dev.praetor.server.ca.provider.CaProvider;
import dev.praetor.server.ca.provider.CommonSettings;
import dev.praetor.server.ca.provider.ConfigValues;
import dev.praetor.server.ca.provider.ProviderContext;
import dev.praetor.server.ca.provider.Signer;
import dev.praetor.server.ca.provider.StaleSignerException;
import dev.praetor.server.ca.provider.Work;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The provider that keeps its keys in Vault: a root in one PKI mount, and the intermediate that signs leaves in
 * another. It uses the same paths and role as Consul, so existing mounts and policies work. Thread-safe.
 */
public final class VaultProvider implements CaProvider {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.connect.ca.vault");
    private static final String LEAF_ROLE = "leaf-cert";

    private final VaultSettings settings;
    private final ProviderContext context;
    private final VaultClient client;
    private final PkiMount rootMount;
    private final PkiMount intermediateMount;

    /**
     * Creates the provider without contacting Vault.
     *
     * @throws RpcException if the settings are invalid
     */
    public VaultProvider(ConfigValues values, ProviderContext context, AwsSigner awsSigner) {
        this.settings = VaultSettings.read(values, context.primary(), System.getenv());
        this.context = context;
        this.client = new VaultClient(settings, context.timers(), awsSigner);
        this.rootMount = new PkiMount(client, settings.root());
        this.intermediateMount = new PkiMount(client, settings.intermediate());
    }

    /**
     * Checks the settings that depend neither on a server's environment nor on its datacenter.
     *
     * @return the credential files that a server will read
     * @throws RpcException if the settings are invalid
     */
    public static List<String> checkWithoutHost(ConfigValues values) {
        // The server's environment may supply the address.
        VaultSettings settings = VaultSettings.read(values, false, Map.of("VAULT_ADDR", "https://vault"));
        return Stream.concat(
                        Stream.ofNullable(settings.auth()).flatMap(auth -> auth.files().values().stream()),
                        Stream.of(settings.tls().certFile(), settings.tls().keyFile()))
                .filter(file -> !file.isEmpty())
                .sorted()
                .toList();
    }

    /**
     * Returns the parameters of an AWS login with which Consul may sign as another identity.
     *
     * @throws RpcException if the auth method is invalid
     */
    public static List<String> awsParamsThatDifferFromConsul(ConfigValues values) {
        Map<?, ?> method = VaultSettings.authMethod(values);
        AwsLogin aws =
                method == null ? null : VaultAuth.read(new ConfigValues(method)).aws();
        return aws == null ? List.of() : aws.paramsThatDifferFromConsul();
    }

    /**
     * Checks the settings and reads the files that they name, without contacting Vault. The caller must first apply the
     * {@link CredentialPolicy}.
     *
     * @throws RpcException if the settings are invalid
     * @throws IOException if a file is missing or unusable
     */
    public static void checkOnHost(ConfigValues values, boolean primary) throws IOException {
        VaultSettings settings = VaultSettings.read(values, primary, System.getenv());
        if (settings.address().startsWith("https://")) {
            var _ = VaultTls.sockets(settings.tls());
        }
        if (settings.auth() != null) {
            var _ = settings.auth().readFiles();
        }
    }

    @Override
    public CommonSettings settings() {
        return settings.common();
    }

    @Override
    public Reply<Signer> openRoot() {
        return Work.on(VaultClient.THREADS, () -> {
            String rootPem = loadOrCreateRoot();
            Certificate root = Certificate.parse(rootPem);
            Certificate existing = prepareIntermediateMount();
            if (existing != null && existing.isIssuedBy(root) && !CaProvider.isDueForRenewal(existing, context.now())) {
                return new VaultSigner(rootPem, existing, null);
            }
            VaultResponse request = generateKey("intermediate");
            try {
                return install(rootPem, signWithRoot(request.text("data", "csr"), Map.of()), request);
            } catch (IOException failure) {
                intermediateMount.discardKey(request.find("data", "key_id"));
                throw failure;
            }
        });
    }

    private Signer install(String rootPem, Certificate signed, VaultResponse key) throws IOException {
        PkiMount.Issuer previous = intermediateMount.defaultIssuer();
        intermediateMount.install(signed, key.find("data", "key_id"));
        boolean obsolete = previous != null
                && isOwnIntermediate(previous.certificate())
                && !signed.isIssuedBy(previous.certificate());
        return new VaultSigner(rootPem, signed, obsolete ? previous : null);
    }

    /**
     * Whether this provider created a certificate as its intermediate. The SPIFFE ID is not enough, because an external
     * CA that serves as the root has it too, so the subject must also have the generated format. Its prefix
     * tells the primary from a secondary that shares the mount.
     */
    private boolean isOwnIntermediate(Certificate certificate) {
        return certificate.names().uris().contains(context.authorityUri())
                && certificate
                        .subject()
                        .matches("CN=" + (context.primary() ? "pri" : "sec") + "-\\w+\\.vault\\.ca\\.\\w+\\.consul")
                && !certificate.isIssuedBy(certificate);
    }

    /** Returns the root with its issuers. */
    private String loadOrCreateRoot() throws IOException {
        String root = rootMount.certificate();
        if (root == null) {
            String ttl = GoDuration.format(settings().rootTtl());
            rootMount.create("Root CA of the service mesh", Map.of("max_lease_ttl", ttl, "default_lease_ttl", ttl));
        }
        if (root == null || root.isEmpty()) {
            root = generateKey("root").text("data", "certificate");
        }
        String chain = rootMount.read("ca_chain").requireSuccess().body();
        return (chain.isBlank() ? root : chain).strip() + "\n";
    }

    /** Mounts and configures the engine, and returns its current certificate, if any. */
    private @Nullable Certificate prepareIntermediateMount() throws IOException {
        Map<String, String> lease =
                Map.of("max_lease_ttl", GoDuration.format(settings().intermediateTtl()));
        String current = intermediateMount.certificate();
        if (current == null) {
            intermediateMount.create("Intermediate CA of the service mesh", lease);
        }
        Map<String, Object> role = Map.of(
                "allow_any_name",
                true,
                "allowed_uri_sans",
                "spiffe://*",
                "key_type",
                "any",
                "max_ttl",
                GoDuration.format(settings().leafTtl()),
                "no_store",
                true,
                "require_cn",
                false);
        intermediateMount.write("roles/" + LEAF_ROLE, role).requireSuccess();
        intermediateMount.tune(lease);
        return current == null || current.isEmpty() ? null : Certificate.parse(current);
    }

    /** Generates the key of the {@code root} or {@code intermediate}. */
    private VaultResponse generateKey(String kind) throws IOException {
        Map<String, Object> body = Map.of(
                "common_name", context.newCommonName(CAConfiguration.VAULT, context.primary()),
                "uri_sans", context.authorityUri(),
                "key_type", settings().key().type(),
                "key_bits", (long) settings().key().bits());
        return (kind.equals("root") ? rootMount : intermediateMount)
                .write(kind + "/generate/internal", body)
                .requireSuccess();
    }

    private Certificate signWithRoot(String csr, Map<String, Object> options) throws IOException {
        Map<String, Object> body = new HashMap<>(options);
        body.putAll(Map.of(
                "csr",
                csr,
                "use_csr_values",
                true,
                "ttl",
                GoDuration.format(settings().intermediateTtl())));
        return rootMount.sign("root/sign-intermediate", body);
    }

    @Override
    public Reply<Optional<Signer>> openIntermediate(String rootPem) {
        return Work.on(
                VaultClient.THREADS,
                () -> Optional.ofNullable(prepareIntermediateMount())
                        .<Signer>map(found -> new VaultSigner(rootPem, found, null)));
    }

    @Override
    public Reply<Signer> newIntermediate(String rootPem, Function<String, Reply<Certificate>> primary) {
        return Work.on(VaultClient.THREADS, () -> {
                    VaultResponse request = generateKey("intermediate");
                    return Map.entry(request.text("data", "csr"), request);
                })
                .then(request -> primary.apply(request.getKey())
                        .then(signed ->
                                Work.on(VaultClient.THREADS, () -> install(rootPem, signed, request.getValue())))
                        .otherwise(cause -> {
                            VaultClient.THREADS.execute(() -> intermediateMount.discardKey(
                                    request.getValue().find("data", "key_id")));
                            return Reply.failed(cause);
                        }));
    }

    /**
     * Deletes this datacenter's intermediate, unless the successor uses its path. The mount stays, because an operator may
     * have created it, and other datacenters may have issuers in it. The root is never removed.
     */
    @Override
    public void retire(CAConfiguration successor) {
        if (successor.provider().equals(CAConfiguration.VAULT)) {
            VaultSettings next =
                    VaultSettings.read(new ConfigValues(successor.config()), context.primary(), System.getenv());
            String path = settings.intermediate().path();
            if (path.equals(next.intermediate().path())
                    || path.equals(next.root().path())) {
                return;
            }
        }
        if (settings.intermediate().equals(settings.root())) {
            return;
        }
        VaultClient.THREADS.execute(() -> {
            PkiMount.Issuer issuer = intermediateMount.defaultIssuer();
            if (issuer == null || !isOwnIntermediate(issuer.certificate()) || !intermediateMount.delete(issuer)) {
                LOG.atWarn()
                        .addKeyValue("path", settings.intermediate().path())
                        .log("left the previous intermediate CA in Vault; unmount its path if nothing else uses it");
            }
        });
    }

    @Override
    public void close() {
        client.close();
    }

    private final class VaultSigner implements Signer {

        private final String rootPem;
        private final Certificate certificate;
        private final PkiMount.@Nullable Issuer replaced;

        VaultSigner(String rootPem, Certificate certificate, PkiMount.@Nullable Issuer replaced) {
            this.rootPem = rootPem;
            this.certificate = certificate;
            this.replaced = replaced;
        }

        @Override
        public void published() {
            PkiMount.Issuer old = replaced;
            if (old != null) {
                VaultClient.THREADS.execute(() -> intermediateMount.discard(old));
            }
        }

        @Override
        public String rootPem() {
            return rootPem;
        }

        @Override
        public Certificate certificate() {
            return certificate;
        }

        @Override
        public @Nullable CAConsulProviderState state() {
            return null;
        }

        /** Vault takes the names from the request, so an agent's placeholder trust domain stays, as with Consul. */
        @Override
        public Reply<Certificate> signLeaf(SigningRequest request, SubjectNames names) {
            return Work.prefixed("error issuing cert: ", Work.on(VaultClient.THREADS, () -> {
                VaultResponse response = intermediateMount.write(
                        "sign/" + LEAF_ROLE,
                        Map.of(
                                "csr",
                                request.pem(),
                                "ttl",
                                GoDuration.format(settings().leafTtl())));
                if (!response.isSuccess()
                        && Objects.requireNonNullElse(intermediateMount.certificate(), "")
                                .isEmpty()) {
                    throw new StaleSignerException("the intermediate CA was removed from Vault");
                }
                Certificate leaf = Certificate.parse(response.requireSuccess().text("data", "certificate"));
                if (!leaf.isIssuedBy(certificate)) {
                    throw new StaleSignerException("the intermediate CA in Vault has changed and is not published yet");
                }
                return leaf;
            }));
        }

        @Override
        public Reply<Certificate> signIntermediate(SigningRequest request) {
            return Work.on(VaultClient.THREADS, () -> signWithRoot(request.pem(), Map.of("max_path_length", 0L)));
        }

        @Override
        public Reply<Certificate> crossSign(Certificate root) {
            return Work.prefixed(
                    "error having Vault cross-sign cert: ",
                    Work.on(
                            VaultClient.THREADS,
                            () -> rootMount.sign("root/sign-self-issued", Map.of("certificate", root.pem()))));
        }
    }
}
