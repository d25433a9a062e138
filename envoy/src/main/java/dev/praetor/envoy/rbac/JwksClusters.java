package dev.praetor.envoy.rbac;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.common.Addresses;
import dev.praetor.envoy.common.Authority;
import dev.praetor.envoy.common.FixedResource;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.intention.JWKSCluster;
import dev.praetor.model.config.intention.JWKSTLSCertProviderInstance;
import dev.praetor.model.config.intention.JWKSTLSCertTrustedCA;
import dev.praetor.model.config.intention.JWKSTLSCertificate;
import dev.praetor.model.config.intention.RemoteJWKS;
import java.time.Duration;
import java.util.Base64;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The key of the clusters through which Envoy fetches the key sets of JWT providers. All proxies share them. */
public record JwksClusters() implements Derived<Manifest> {
    static String name(String provider) {
        return "jwks_cluster_" + provider;
    }

    @Override
    public Manifest compute(Reader reader) {
        Manifest.Builder manifest = new Manifest.Builder();
        JwtProviders.read(reader).byName().forEach((provider, entry) -> {
            RemoteJWKS remote =
                    entry.jsonWebKeySet() == null ? null : entry.jsonWebKeySet().remote();
            if (remote != null) {
                manifest.attempt(
                        "JWT provider " + GoQuote.quote(provider),
                        Set.of(),
                        () -> manifest.add(new FixedResource(ResourceType.CLUSTER, cluster(name(provider), remote))));
            }
        });
        return manifest.build();
    }

    private static Message cluster(String name, RemoteJWKS remote) {
        Authority server = Authority.ofUrl("JSONWebKeySet.Remote.URI", remote.uri());
        boolean https = remote.uri().regionMatches(true, 0, "https:", 0, "https:".length());
        JWKSCluster options =
                Objects.requireNonNullElse(remote.jwksCluster(), new JWKSCluster("", null, Duration.ZERO));
        Message tls = Message.any("envoy.extensions.transport_sockets.tls.v3.UpstreamTlsContext")
                .with("common_tls_context.validation_context", validation(options.tlsCertificates()))
                .withIf(remote.useSni(), "sni", server.host());
        return Addresses.cluster(name, server.withDefaultPort(https ? 443 : 80).address())
                .with("type", options.discoveryType().isEmpty() ? "STRICT_DNS" : options.discoveryType())
                .withIf(options.connectTimeout().isPositive(), "connect_timeout", options.connectTimeout())
                .withIf(https, "transport_socket", Message.of("name", "tls").with("typed_config", tls));
    }

    private static Message validation(@Nullable JWKSTLSCertificate certificates) {
        if (certificates == null) {
            return Message.EMPTY;
        }
        if (certificates.caCertificateProviderInstance()
                instanceof JWKSTLSCertProviderInstance(String instance, String certificate)) {
            return Message.of(
                            "ca_certificate_provider_instance.instance_name", instance.isEmpty() ? "default" : instance)
                    .with("ca_certificate_provider_instance.certificate_name", certificate);
        }
        JWKSTLSCertTrustedCA ca = certificates.trustedCa();
        return ca != null ? Message.of("trusted_ca", dataSource(ca)) : Message.EMPTY;
    }

    private static Message dataSource(JWKSTLSCertTrustedCA ca) {
        if (!ca.filename().isEmpty()) {
            return Message.of("filename", ca.filename());
        }
        if (!ca.environmentVariable().isEmpty()) {
            return Message.of("environment_variable", ca.environmentVariable());
        }
        Bytes bytes = ca.inlineBytes();
        return bytes != null && !bytes.isEmpty()
                ? Message.of("inline_bytes", Base64.getEncoder().encodeToString(bytes.array()))
                : Message.of("inline_string", ca.inlineString());
    }
}
