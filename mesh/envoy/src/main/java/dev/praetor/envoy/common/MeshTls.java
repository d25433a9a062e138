package dev.praetor.envoy.common;

import dev.praetor.base.Lists;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.LeafCertificate;
import dev.praetor.envoy.input.PeerBundle;
import dev.praetor.envoy.input.TrustBundle;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceKey;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.entry.MeshDirectionalTLSConfig;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Builds the mutual TLS settings of a service's proxies.
 *
 * @param service the service whose leaf certificate is presented; empty for {@link #MESH_GATEWAY}
 * @param sds whether the leaf and the roots are separate secrets instead of being inline
 */
public record MeshTls(String service, boolean sds) {

    /** Presents the identity that all mesh gateways of a datacenter share. */
    public static final MeshTls MESH_GATEWAY = new MeshTls("", false);

    private static final String TLS_PACKAGE = "envoy.extensions.transport_sockets.tls.v3.";
    private static final String LEAF_SECRET = "praetor-leaf";
    private static final String ROOTS_SECRET = "praetor-roots";

    /** Returns the secrets that the transport sockets refer to. */
    public List<ResourceKey> secrets() {
        return sds ? List.of(new LeafSecret(service), new RootsSecret()) : List.of();
    }

    /** Returns the transport socket of a cluster that accepts only servers with one of the SPIFFE IDs. */
    public Message upstreamSocket(Reader reader, String sni, List<String> spiffeIds) {
        return upstreamSocket(reader, sni, spiffeIds, null);
    }

    /** Like {@link #upstreamSocket}, but trusts a peer's roots instead of the local ones. */
    public Message peerSocket(Reader reader, String sni, List<String> spiffeIds, PeerBundle peer) {
        return upstreamSocket(reader, sni, spiffeIds, Message.of("trusted_ca.inline_string", peer.rootsPem()));
    }

    private Message upstreamSocket(Reader reader, String sni, List<String> spiffeIds, @Nullable Message trust) {
        MeshDirectionalTLSConfig limits = TlsLimits.read(reader).outgoing();
        List<Message> matchers =
                spiffeIds.stream().map(id -> Message.of("exact", id)).toList();
        return socket(Message.any(TLS_PACKAGE + "UpstreamTlsContext")
                .with("common_tls_context", context(reader, limits, matchers, trust))
                .with("sni", EnvoyRanges.sni(sni)));
    }

    /**
     * Returns the transport socket of a listener that requires a client certificate from this mesh or one of the peers.
     *
     * @param clientMatchers string matchers of which a client's SPIFFE ID must match one; none to accept any ID
     */
    public Message downstreamSocket(
            Reader reader, List<String> alpnProtocols, List<Message> clientMatchers, List<PeerBundle> peers) {
        Message trust = peers.isEmpty() ? null : rootsByTrustDomain(reader, peers);
        MeshDirectionalTLSConfig limits = TlsLimits.read(reader).incoming();
        return socket(Message.any(TLS_PACKAGE + "DownstreamTlsContext")
                .with(
                        "common_tls_context",
                        context(reader, limits, clientMatchers, trust).with("alpn_protocols", alpnProtocols))
                .with("require_client_certificate", true));
    }

    public static Message socket(Message context) {
        return Message.of("name", "tls").with("typed_config", context);
    }

    /** Trusts each CA only for its own trust domain, so that a peer cannot issue a local identity. */
    private static Message rootsByTrustDomain(Reader reader, List<PeerBundle> peers) {
        // Envoy rejects a repeated trust domain, which peers in federated datacenters have.
        Map<String, String> roots = new LinkedHashMap<>();
        peers.forEach(peer -> roots.putIfAbsent(peer.trustDomain(), peer.rootsPem()));
        TrustBundle local = reader.get(new Input.Roots());
        roots.put(local.trustDomain(), local.rootsPem());
        List<Message> domains = roots.entrySet().stream()
                .map(domain ->
                        Message.of("name", domain.getKey()).with("trust_bundle.inline_string", domain.getValue()))
                .toList();
        return Message.of("custom_validator_config.name", "envoy.tls.cert_validator.spiffe")
                .with(
                        "custom_validator_config.typed_config",
                        Message.any(TLS_PACKAGE + "SPIFFECertValidatorConfig").with("trust_domains", domains));
    }

    /** @param trust the fields of the validation context that name the trusted roots; null for the local roots */
    private Message context(
            Reader reader,
            @Nullable MeshDirectionalTLSConfig limits,
            List<Message> uriMatchers,
            @Nullable Message trust) {
        Message context = Message.of("tls_params", parameters(limits));
        Message validation = Message.of(
                "match_typed_subject_alt_names",
                uriMatchers.stream()
                        .map(matcher -> Message.of("san_type", "URI").with("matcher", matcher))
                        .toList());
        context = sds
                ? context.with("tls_certificate_sds_secret_configs", List.of(secretReference(LEAF_SECRET)))
                : context.with("tls_certificates", List.of(leaf(reader, service)));
        if (sds && trust == null) {
            return context.with("combined_validation_context.default_validation_context", validation)
                    .with(
                            "combined_validation_context.validation_context_sds_secret_config",
                            secretReference(ROOTS_SECRET));
        }
        return context.with("validation_context", validation.withAll(trust == null ? roots(reader) : trust));
    }

    /** Envoy waits for the secret indefinitely, because the listener or cluster is useless without it. */
    private static Message secretReference(String name) {
        return Message.of("name", name).with("sds_config", ConfigSources.ads(Duration.ZERO));
    }

    public static Message roots(Reader reader) {
        return Message.of(
                "trusted_ca.inline_string", reader.get(new Input.Roots()).rootsPem());
    }

    private static Message leaf(Reader reader, String service) {
        return inline(reader.get(service.isEmpty() ? new Input.GatewayLeaf() : new Input.Leaf(service)));
    }

    /** Returns a certificate together with its private key. */
    public static Message inline(LeafCertificate leaf) {
        return Message.of("certificate_chain.inline_string", leaf.certificatePem())
                .with("private_key.inline_string", leaf.privateKeyPem());
    }

    public static Message parameters(@Nullable MeshDirectionalTLSConfig limits) {
        if (limits == null) {
            return Message.EMPTY;
        }
        List<String> suites = Objects.requireNonNullElse(limits.cipherSuites(), List.of());
        return Message.of("tls_minimum_protocol_version", version(limits.tlsMinVersion()))
                .with("tls_maximum_protocol_version", version(limits.tlsMaxVersion()))
                // Envoy rejects a repeated curve.
                .with(
                        "ecdh_curves",
                        Lists.orEmpty(limits.ecdhCurves()).stream().distinct().toList())
                .with(
                        "cipher_suites",
                        suites.stream().distinct().map(MeshTls::openSslName).toList());
    }

    private static @Nullable String version(String name) {
        return name.isEmpty() ? null : name;
    }

    /** Converts a name such as {@code TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA} to {@code ECDHE-RSA-AES128-SHA}. */
    static String openSslName(String ianaName) {
        return ianaName.replace("TLS_RSA_WITH_", "")
                .replace("TLS_", "")
                .replace("_WITH", "")
                .replace("AES_", "AES")
                .replace("_CBC", "")
                .replace("POLY1305_SHA256", "POLY1305")
                .replace('_', '-');
    }

    private record LeafSecret(String service) implements ResourceKey {

        @Override
        public ResourceType type() {
            return ResourceType.SECRET;
        }

        @Override
        public String name() {
            return LEAF_SECRET;
        }

        @Override
        public Resource compute(Reader reader) {
            return Resource.of(this, Message.of("tls_certificate", leaf(reader, service)));
        }
    }

    private record RootsSecret() implements ResourceKey {

        @Override
        public ResourceType type() {
            return ResourceType.SECRET;
        }

        @Override
        public String name() {
            return ROOTS_SECRET;
        }

        @Override
        public Resource compute(Reader reader) {
            return Resource.of(this, Message.of("validation_context", roots(reader)));
        }
    }
}
