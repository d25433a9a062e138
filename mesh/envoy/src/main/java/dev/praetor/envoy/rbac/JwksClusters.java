package dev.praetor.envoy.rbac;

import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.common.Addresses;
import dev.praetor.envoy.common.Authority;
import dev.praetor.envoy.common.EnvoyRanges;
import dev.praetor.envoy.common.FixedResource;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.intention.JWKSCluster;
import dev.praetor.model.config.intention.JWKSTLSCertProviderInstance;
import dev.praetor.model.config.intention.JWKSTLSCertTrustedCA;
import dev.praetor.model.config.intention.JWKSTLSCertificate;
import dev.praetor.model.config.intention.JWTProviderConfigEntry;
import dev.praetor.model.config.intention.RemoteJWKS;
import java.time.Duration;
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
        for (ConfigEntry entry : reader.get(new Input.Entries(JWTProviderConfigEntry.KIND))) {
            manifest.attempt(
                    "JWT provider " + GoQuote.quote(entry.name()),
                    Set.of(),
                    () -> add(manifest, (JWTProviderConfigEntry) entry));
        }
        return manifest.build();
    }

    private static void add(Manifest.Builder manifest, JWTProviderConfigEntry provider) {
        JwtProviderCheck.check(provider);
        RemoteJWKS remote = provider.jsonWebKeySet() == null
                ? null
                : provider.jsonWebKeySet().remote();
        if (remote != null) {
            manifest.add(new FixedResource(ResourceType.CLUSTER, cluster(name(provider.name()), remote)));
        }
    }

    /** Only DNS can resolve a host name, and the other types of cluster would ignore the URI. */
    private static String discoveryType(String configured, Authority server) {
        boolean usable =
                configured.equals("LOGICAL_DNS") || (configured.equals("STATIC") && Addresses.isIp(server.host()));
        return usable ? configured : "STRICT_DNS";
    }

    private static Message cluster(String name, RemoteJWKS remote) {
        Authority server = JwtProviderCheck.server(remote);
        boolean https = JwtProviderCheck.usesTls(remote);
        JWKSCluster options =
                Objects.requireNonNullElse(remote.jwksCluster(), new JWKSCluster("", null, Duration.ZERO));
        Message tls = Message.any("envoy.extensions.transport_sockets.tls.v3.UpstreamTlsContext")
                .with("common_tls_context.validation_context", validation(options.tlsCertificates()))
                .withIf(remote.useSni(), "sni", EnvoyRanges.sni(server.host()));
        return Addresses.cluster(name, server.withDefaultPort(https ? 443 : 80).address())
                .with("type", discoveryType(options.discoveryType(), server))
                .with("connect_timeout", EnvoyRanges.positive(options.connectTimeout()))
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
        return Message.of("inline_string", JwtProviderCheck.inlinePem(ca));
    }
}
