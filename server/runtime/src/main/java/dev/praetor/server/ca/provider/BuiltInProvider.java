package dev.praetor.server.ca.provider;

import dev.praetor.base.Digests;
import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.Issuer;
import dev.praetor.base.pki.KeySpec;
import dev.praetor.base.pki.PkiException;
import dev.praetor.base.pki.SigningKey;
import dev.praetor.base.pki.SigningRequest;
import dev.praetor.base.pki.SubjectNames;
import dev.praetor.base.pki.Validity;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.connect.CAConsulProviderState;
import dev.praetor.model.request.RaftIndexCodec;
import dev.praetor.protocol.RpcException;
import dev.praetor.state.connect.CaTables;
import dev.praetor.state.table.StateReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The provider that keeps its key in Raft. Its stored state is compatible with Consul's. Thread-safe. */
public final class BuiltInProvider implements CaProvider {

    private static final Duration CROSS_SIGNED_LIFETIME = Duration.ofDays(7);
    private static final Duration MIN_ROOT_EXTENSION = Duration.ofHours(1);

    /** Lets proxies and peers fetch a renewed root while they still trust the old one. */
    private static final Duration ROOT_RENEWAL_LEAD = Duration.ofDays(7);

    private final ProviderContext context;
    private final Supplier<? extends StateReader> state;
    private final CommonSettings settings;
    private final String givenKey;
    private final String givenRoot;
    private final boolean crossSigning;

    /**
     * Creates the provider.
     *
     * @throws RpcException if the settings are invalid
     */
    public BuiltInProvider(ConfigValues values, ProviderContext context, Supplier<? extends StateReader> state) {
        this.context = context;
        this.state = state;
        this.givenKey = values.text("PrivateKey", "");
        this.givenRoot = values.text("RootCert", "");
        this.crossSigning = !values.flag("DisableCrossSigning");
        if (givenKey.isEmpty() && !givenRoot.isEmpty()) {
            throw new RpcException("must provide a private key when providing a root cert");
        }
        this.settings = CommonSettings.read(values);
    }

    /**
     * Returns the {@code State} of a configuration. This provider needs none, but like Consul's it reports the strings
     * in the setting {@code test_state}, with which API clients test that field. Other values are ignored.
     *
     * @param previous the state to keep if there is no such setting
     */
    public static @Nullable Map<String, String> reportedState(
            @Nullable Map<String, ?> config, @Nullable Map<String, String> previous) {
        if (config == null || !(config.get("test_state") instanceof Map<?, ?> given)) {
            return previous;
        }
        Map<String, String> state = new TreeMap<>();
        given.forEach((key, value) -> {
            if (value instanceof String text) {
                state.put(String.valueOf(key), text);
            }
        });
        return state;
    }

    /**
     * Checks a configuration and the keys that are stored for it.
     *
     * @param needsRootKey whether the key of a root must exist
     * @throws RpcException if the settings are invalid, or that key is missing
     * @throws PkiException if a key or root is unusable
     */
    public static void checkStored(ConfigValues values, StateReader state, boolean needsRootKey) {
        String given = values.text("PrivateKey", "") + "," + values.text("RootCert", "");
        KeySpec key = CommonSettings.read(values).key();
        CAConsulProviderState stored = stored(state, given, key, true);
        if (stored != null
                && !stored.rootCert().isEmpty()
                && stored.intermediateCert().isEmpty()) {
            var _ = Issuer.of(Certificate.parse(stored.rootCert()), SigningKey.parse(stored.privateKey()));
        } else if (needsRootKey && stored == null) {
            throw new RpcException("the key of the active root is missing");
        }
    }

    @Override
    public CommonSettings settings() {
        return settings;
    }

    @Override
    public Reply<Signer> openRoot() {
        return Work.on(context.executor(), () -> {
            CAConsulProviderState stored = stored();
            if (stored != null && !stored.rootCert().isEmpty()) {
                SigningKey key = SigningKey.parse(stored.privateKey());
                return new KeySigner(
                        key, givenRoot.isEmpty() ? extended(stored.rootCert(), key) : stored.rootCert(), "");
            }
            SigningKey key = givenKey.isEmpty() ? SigningKey.generate(settings.key()) : SigningKey.parse(givenKey);
            return new KeySigner(key, givenRoot.isEmpty() ? newRoot(key) : validatedRoot(), "");
        });
    }

    @Override
    public boolean renewsRoot() {
        return context.primary() && givenRoot.isEmpty();
    }

    /**
     * Extends a root that expires soon or is not valid yet. Its name and key stay the same and its validity only grows, so
     * existing certificates remain valid, even if the root only seemed invalid to a wrong clock.
     */
    private String extended(String rootPem, SigningKey key) {
        Certificate root = Certificate.parse(rootPem);
        Duration lifetime = Collections.max(List.of(settings.rootTtl(), MIN_ROOT_EXTENSION));
        Duration lead = Collections.min(List.of(lifetime.dividedBy(10), ROOT_RENEWAL_LEAD));
        boolean expiring = root.notAfter().isBefore(context.now().plus(lead));
        if (!expiring && !Validity.isPostdated(root.notBefore(), context.now())) {
            return rootPem;
        }
        Issuer.Terms terms = context.newTerms(lifetime);
        return Issuer.of(root, key)
                .crossSign(
                        root,
                        new Issuer.Terms(
                                terms.serial(),
                                expiring ? root.notBefore() : terms.notBefore(),
                                expiring ? terms.notAfter() : root.notAfter()))
                .pem();
    }

    private String newRoot(SigningKey key) {
        String name = context.newCommonName(CAConfiguration.CONSUL, true);
        return Issuer.root(key, name, context.authorityUri(), context.newTerms(settings.rootTtl()))
                .pem();
    }

    private String validatedRoot() {
        Certificate root = Certificate.parse(givenRoot);
        if (!root.isAuthority()) {
            throw new RpcException("RootCert is not a CA certificate");
        }
        if (root.notAfter().isBefore(context.now())) {
            throw new RpcException("RootCert expired at " + root.notAfter());
        }
        // Only certificates are published, even if the text also contains the key.
        return Certificate.parseAll(givenRoot).stream().map(Certificate::pem).collect(Collectors.joining());
    }

    @Override
    public Reply<Optional<Signer>> openIntermediate(String rootPem) {
        return Work.on(context.executor(), () -> {
            CAConsulProviderState stored = stored();
            if (stored == null || stored.intermediateCert().isEmpty()) {
                return Optional.empty();
            }
            SigningKey key = SigningKey.parse(stored.privateKey());
            Certificate intermediate = Certificate.parse(stored.intermediateCert());
            // Consul stores a new key before it has the certificate. Its intermediates also lack a subject, so their
            // leaves would have an empty issuer, which RFC 5280 forbids and Java rejects.
            return intermediate.key().equals(key.publicKey()) && intermediate.hasSubject()
                    ? Optional.of(new KeySigner(key, rootPem, stored.intermediateCert()))
                    : Optional.empty();
        });
    }

    @Override
    public Reply<Signer> newIntermediate(String rootPem, Function<String, Reply<Certificate>> primary) {
        return Work.on(context.executor(), () -> SigningKey.generate(settings.key()))
                .then(key -> primary.apply(SigningRequest.forAuthority(
                                key, context.newCommonName(CAConfiguration.CONSUL, false), context.authorityUri()))
                        .then(signed ->
                                Work.<Signer>on(context.executor(), () -> new KeySigner(key, rootPem, signed.pem()))));
    }

    /** Settings that select the same key have the same ID, so that changing a TTL does not rotate the root. */
    private String stateId() {
        return stateId(givenKey + "," + givenRoot, settings.key(), context.primary());
    }

    private static String stateId(String given, KeySpec key, boolean primary) {
        return hash(given + "," + key.type() + "," + key.bits() + "," + primary);
    }

    private @Nullable CAConsulProviderState stored() {
        return stored(state.get(), givenKey + "," + givenRoot, settings.key(), context.primary());
    }

    /** Also tries the IDs of early Consul releases. */
    private static @Nullable CAConsulProviderState stored(
            StateReader current, String given, KeySpec key, boolean primary) {
        return Stream.of(stateId(given, key, primary), hash(given + "," + primary), given)
                .map(id -> CaTables.providerState(current, id))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private static String hash(String text) {
        return HexFormat.ofDelimiter(":").formatHex(Digests.sha256().digest(text.getBytes(StandardCharsets.UTF_8)));
    }

    private final class KeySigner implements Signer {

        private final CAConsulProviderState stored;
        private final Certificate certificate;
        private final Issuer issuer;

        KeySigner(SigningKey key, String rootPem, String intermediatePem) {
            stored = new CAConsulProviderState(stateId(), key.pem(), rootPem, intermediatePem, RaftIndexCodec.ZERO);
            certificate = Certificate.parse(intermediatePem.isEmpty() ? rootPem : intermediatePem);
            issuer = Issuer.of(certificate, key);
        }

        @Override
        public String rootPem() {
            return stored.rootCert();
        }

        @Override
        public Certificate certificate() {
            return certificate;
        }

        @Override
        public CAConsulProviderState state() {
            return stored;
        }

        @Override
        public Reply<Certificate> signLeaf(SigningRequest request, SubjectNames names) {
            return Work.on(
                    context.executor(), () -> issuer.leaf(request.key(), names, context.newTerms(settings.leafTtl())));
        }

        @Override
        public Reply<Certificate> signIntermediate(SigningRequest request) {
            return Work.on(
                    context.executor(),
                    () -> issuer.intermediate(
                            request,
                            context.newCommonName(CAConfiguration.CONSUL, false),
                            context.authorityUri(),
                            context.newTerms(settings.intermediateTtl())));
        }

        @Override
        public Reply<Certificate> crossSign(Certificate root) {
            return Work.on(context.executor(), () -> issuer.crossSign(root, context.newTerms(CROSS_SIGNED_LIFETIME)));
        }

        @Override
        public boolean canCrossSign() {
            return crossSigning;
        }
    }
}
