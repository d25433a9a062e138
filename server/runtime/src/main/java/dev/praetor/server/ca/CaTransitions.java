package dev.praetor.server.ca;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.pki.Certificate;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ExpiryClock;
import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.connect.CAConfigurationBuilder;
import dev.praetor.model.connect.CAConsulProviderState;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.connect.CASignRequest;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.connect.SpiffeId;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsCodec;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.ConnectCaMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.settings.ConnectSettings;
import dev.praetor.server.ca.provider.BuiltInProvider;
import dev.praetor.server.ca.provider.CaProvider;
import dev.praetor.server.ca.provider.ConfigValues;
import dev.praetor.server.ca.provider.ProviderContext;
import dev.praetor.server.ca.provider.Signer;
import dev.praetor.server.ca.provider.Work;
import dev.praetor.server.ca.vault.CredentialPolicy;
import dev.praetor.server.ca.vault.VaultProvider;
import dev.praetor.server.settings.PrimarySettings;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.connect.CaTables;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the stored CA in line with a configuration. Initialization, rotation and renewal are the same steps: open the
 * provider's signer, compute the roots, and commit any difference in one log entry. Callers run one transition at a
 * time.
 */
final class CaTransitions {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.connect.ca");
    private static final String CANNOT_CROSS_SIGN =
            "The current CA Provider does not support cross-signing. Set ForceWithoutCrossSigning to rotate anyway;"
                    + " connections can fail until every proxy has the new root.";

    private final CaTools tools;
    private final CaLog log;

    CaTransitions(CaTools tools, CaLog log) {
        this.tools = tools;
        this.log = log;
    }

    /** Returns the configuration in effect. On the CA's first use, stores the agent's. */
    Reply<CAConfiguration> storedConfig() {
        CAConfiguration stored = CaTables.config(tools.state());
        if (isComplete(stored)) {
            return corrected(Objects.requireNonNull(stored));
        }
        // The feature's first command loads the CA of a restored snapshot, which a new one must not replace.
        return log.nextIndex().then(_ -> {
            StateSnapshot state = tools.state();
            CAConfiguration restored = CaTables.config(state);
            if (isComplete(restored)) {
                return Reply.of(Objects.requireNonNull(restored));
            }
            CAConfiguration initial = initialConfig(restored);
            return log.replace(state, initial, CaTables.roots(state), null).map(_ -> initial);
        });
    }

    /**
     * Replaces a stored configuration that has never produced a root with the one in the agent's files, where the
     * operator may have fixed a mistake.
     */
    private Reply<CAConfiguration> corrected(CAConfiguration stored) {
        StateSnapshot state = tools.state();
        ConnectSettings connect = tools.settings().connect();
        if (!CaTables.roots(state).isEmpty()
                || (connect.provider().isEmpty() && connect.config().isEmpty())) {
            return Reply.of(stored);
        }
        return Reply.of(CAConfigurationBuilder.from(initialConfig(null))
                .clusterId(stored.clusterId())
                .build());
    }

    /** A secondary datacenter learns the cluster ID later, from the primary. */
    private boolean isComplete(@Nullable CAConfiguration config) {
        return config != null && !(tools.isPrimary() && config.clusterId().isEmpty());
    }

    private CAConfiguration initialConfig(@Nullable CAConfiguration restored) {
        ConnectSettings connect = tools.settings().connect();
        Map<String, @Nullable Object> values =
                new TreeMap<>(Map.of("LeafCertTTL", "72h", "IntermediateCertTTL", "8760h", "RootCertTTL", "87600h"));
        values.putAll(connect.config());
        String clusterId =
                new ConfigValues(values).text("cluster_id", UUID.randomUUID().toString());
        CAConfiguration config = restored != null
                ? restored
                : new CAConfigurationBuilder()
                        .provider(connect.provider().isEmpty() ? CAConfiguration.CONSUL : connect.provider())
                        .config(values)
                        .build();
        return CAConfigurationBuilder.from(config)
                .clusterId(tools.isPrimary() ? clusterId : "")
                .build();
    }

    /**
     * Commits a configuration.
     *
     * @param current the working state, if any; its provider is reused if the settings are the same
     * @param requested whether an operator sent the configuration, which permits a rotation
     */
    Reply<Authority> apply(CAConfiguration config, @Nullable Authority current, boolean requested) {
        StateSnapshot basis = tools.state();
        if (tools.isPrimary()) {
            return withProvider(
                    config,
                    current,
                    provider -> Work.prefixed("error generating CA root certificate: ", provider.openRoot())
                            .then(signer -> primaryRoot(basis, config, signer, current, requested)
                                    .then(root -> commit(basis, config, provider, signer, root))));
        }
        // Report invalid settings even if the primary is unreachable.
        if (requested) {
            create(config).close();
        }
        return primaryRoots(QueryOptionsCodec.ZERO).then(roots -> {
            CARoot root = roots.active();
            if (root == null) {
                throw new RpcException("primary datacenter does not have an active root CA for Connect");
            }
            CAConfiguration joined = CAConfigurationBuilder.from(config)
                    .clusterId(new SpiffeId.Signing(roots.trustDomain()).clusterId())
                    .build();
            CARoot stored = CaTables.activeRoot(basis);
            CARoot base = stored != null && stored.id().equals(root.id()) ? stored : root;
            return withProvider(
                    joined,
                    current,
                    provider -> secondarySigner(provider, root)
                            .then(signer -> commit(basis, joined, provider, signer, base)));
        });
    }

    Reply<IndexedCARoots> primaryRoots(QueryOptions options) {
        DCSpecificRequest request =
                new DCSpecificRequest(tools.settings().primary().name(), null, QuerySourceCodec.ZERO, "", options);
        return Work.prefixed(
                "failed to get CA roots from primary DC: ", tools.primary().call(ConnectCaMethods.ROOTS, request));
    }

    /** Closes a new provider if the transition fails. */
    private Reply<Authority> withProvider(
            CAConfiguration config, @Nullable Authority current, Function<CaProvider, Reply<Authority>> steps) {
        if (current != null
                && current.config().hasSameSettings(config)
                && current.config().clusterId().equals(config.clusterId())) {
            return steps.apply(current.provider());
        }
        CaProvider provider = create(config);
        return steps.apply(provider).otherwise(cause -> {
            provider.close();
            return Reply.failed(cause);
        });
    }

    private CaProvider create(CAConfiguration config) {
        ProviderContext context = new ProviderContext(
                tools.clock(), tools.timers(), tools.executor(), config.clusterId(), tools.isPrimary());
        ConfigValues values = new ConfigValues(config.config());
        Supplier<CaProvider> factory = switch (config.provider()) {
            case CAConfiguration.CONSUL -> () -> new BuiltInProvider(values, context, tools::state);
            case CAConfiguration.VAULT ->
                () -> new VaultProvider(
                        values, context, tools.settings().connect().awsSigner());
            case "aws-pca" ->
                throw new RpcException(
                        "could not initialize provider: the aws-pca provider is not supported; use consul or vault");
            case CAConfiguration.CYBERARK ->
                throw new RpcException("could not initialize provider: " + CAConfiguration.CYBERARK_REJECTION);
            default ->
                throw new RpcException(
                        "could not initialize provider: unknown CA provider " + GoQuote.quote(config.provider()));
        };
        try {
            new CredentialPolicy(tools.settings().connect(), System.getenv()).checkBeforeUse(config);
            return factory.get();
        } catch (RpcException invalid) {
            throw new RpcException("error configuring provider: " + invalid.getMessage());
        }
    }

    private Reply<CARoot> primaryRoot(
            StateSnapshot basis,
            CAConfiguration config,
            Signer signer,
            @Nullable Authority current,
            boolean requested) {
        CARoot root = RootSets.describe(signer.rootPem(), config);
        CARoot stored = CaTables.activeRoot(basis);
        if (requested && root.notAfter().isBefore(tools.now())) {
            throw new RpcException("the root certificate expired at " + root.notAfter()
                    + "; set a new RootCert, or with Vault a new RootPKIPath");
        }
        if (stored == null || stored.id().equals(root.id())) {
            return Reply.of(stored == null ? root : stored);
        }
        if (RootSets.isRenewal(root, stored)) {
            LOG.atWarn()
                    .addKeyValue("expires", root.notAfter())
                    .log("renewing the mesh CA's root certificate with the same key");
            return Reply.of(root);
        }
        if (!requested && signer.state() != null) {
            throw new RpcException("the key of the active root " + stored.id()
                    + " is missing; set the CA configuration with ForceWithoutCrossSigning to replace the root");
        }
        // Cross-signing needs the old root. If no operator requested this rotation, the root was replaced in Vault and
        // its key is gone. If the root has expired, nobody would trust its signature.
        if (!requested || config.forceWithoutCrossSigning() || stored.notAfter().isBefore(tools.now())) {
            LOG.warn("rotating the root without cross-signing; connections may fail until all leaves are renewed");
            return Reply.of(root);
        }
        if (current == null) {
            throw new RpcException("the current CA provider is unavailable and cannot cross-sign the new root; "
                    + "repair it, or set ForceWithoutCrossSigning");
        }
        if (!current.signer().canCrossSign()) {
            throw new RpcException(CANNOT_CROSS_SIGN);
        }
        return current.signer()
                .crossSign(Certificate.parse(root.rootCert()))
                .map(signed -> RootSets.crossSigned(root, signed));
    }

    private Reply<Signer> secondarySigner(CaProvider provider, CARoot root) {
        return provider.openIntermediate(root.rootCert()).then(existing -> {
            Certificate issuer = Certificate.parse(root.rootCert());
            Optional<Signer> valid =
                    existing.filter(signer -> signer.certificate().isIssuedBy(issuer)
                            && signer.certificate().notAfter().isAfter(tools.now()));
            if (valid.isPresent() && !CaProvider.isDueForRenewal(valid.get().certificate(), tools.now())) {
                return Reply.of(valid.get());
            }
            return provider.newIntermediate(root.rootCert(), csr -> signedByPrimary(csr, issuer));
        });
    }

    private Reply<Certificate> signedByPrimary(String csr, Certificate root) {
        PrimarySettings primary = tools.settings().primary();
        CASignRequest request = new CASignRequest(
                primary.name(), csr, new WriteRequest(primary.token().get()));
        return Work.prefixed(
                        "the primary datacenter did not sign the intermediate certificate: ",
                        tools.primary().call(ConnectCaMethods.SIGN_INTERMEDIATE, request))
                .then(pem -> Work.on(tools.executor(), () -> {
                    Certificate signed = Certificate.parse(pem);
                    if (!signed.isAuthority() || !signed.isIssuedBy(root)) {
                        throw new RpcException(
                                "the intermediate certificate was not issued by the root " + root.fingerprint());
                    }
                    return signed;
                }));
    }

    /**
     * Opens a secondary datacenter's stored intermediate without contacting the primary, so that a new leader can sign
     * while the primary is down.
     */
    Reply<Authority> resume(CAConfiguration config, CARoot root) {
        return withProvider(
                config,
                null,
                provider -> provider.openIntermediate(root.rootCert()).map(existing -> {
                    Signer signer = existing.filter(
                                    found -> found.certificate().keyId().equals(root.signingKeyId()))
                            .orElseThrow(() ->
                                    new RpcException("the provider does not have the stored signing certificate"));
                    return new Authority(config, provider, signer, root);
                }));
    }

    private Reply<Authority> commit(
            StateSnapshot basis, CAConfiguration config, CaProvider provider, Signer signer, CARoot base) {
        Instant passed = tools.expiry().confirmedNow(ExpiryClock.PROBATION);
        CARoot root = RootSets.signedBy(base, signer.certificate(), tools.now(), passed);
        List<CARoot> stored = CaTables.roots(basis);
        List<CARoot> roots =
                RootSets.withActive(stored, root, provider.settings().leafTtl(), tools.now(), passed);
        Authority next = new Authority(config, provider, signer, root);
        CAConfiguration storedConfig = CaTables.config(basis);
        CAConsulProviderState key = signer.state();
        if (roots.equals(stored)
                && storedConfig != null
                && config.at(storedConfig.raftIndex()).equals(storedConfig)
                && (key == null || CaTables.providerState(basis, key.id()) != null)) {
            return Reply.of(next);
        }
        return log.replace(basis, config, roots, key).map(_ -> {
            LOG.atInfo()
                    .addKeyValue("provider", config.provider())
                    .addKeyValue("root", root.id())
                    .addKeyValue("signing_key", root.signingKeyId())
                    .log("updated the mesh CA");
            return next;
        });
    }
}
