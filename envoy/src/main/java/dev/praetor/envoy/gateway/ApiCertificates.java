package dev.praetor.envoy.gateway;

import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.common.FixedResource;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ResourceReference;
import dev.praetor.model.config.gateway.FileSystemCertificateConfigEntry;
import dev.praetor.model.config.gateway.GatewayTLSSDSConfig;
import dev.praetor.model.config.gateway.InlineCertificateConfigEntry;
import dev.praetor.model.config.gateway.ListenerTls;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/**
 * The certificates of an API gateway's listener.
 *
 * @param leaf the gateway's own certificate
 * @param overrides the certificates of routes by host name, where {@code *} stands for all other names
 */
record ApiCertificates(
        ListenerTls config, String protocol, Input.Leaf leaf, Map<String, GatewayTLSSDSConfig> overrides) {

    static final String ANY_HOST = "*";

    /**
     * Adds the secrets, and returns false if the listener must stay closed because all its certificates are missing.
     */
    static boolean addTo(Gateway target, String listener, ListenerTls config) {
        boolean found = false;
        for (ResourceReference reference : config.certificates()) {
            ConfigEntry entry = read(target.reader(), reference).orElse(null);
            found |= entry != null;
            if (entry == null) {
                target.manifest()
                        .warn("listener " + GoQuote.quote(listener) + ": " + reference.kind() + " "
                                + GoQuote.quote(reference.name()) + " does not exist");
            } else if (entry instanceof FileSystemCertificateConfigEntry files) {
                target.manifest()
                        .add(new FixedResource(
                                ResourceType.SECRET,
                                Message.of("name", files.name())
                                        .with(
                                                "tls_certificate",
                                                ServerTls.files(files.certificate(), files.privateKey()))));
            }
        }
        return found || config.certificates().isEmpty();
    }

    /**
     * Returns the filter chains. A host name is served by the certificate of its route, or else by the newest inline
     * certificate for it. Other clients get a certificate from the SDS server or the file system, or the gateway's own.
     *
     * @param chain builds a filter chain without TLS from the name of its metrics
     */
    List<Message> filterChains(Reader reader, Function<String, Message> chain) {
        ServerTls tls = new ServerTls(config.limits(), protocol);
        List<Message> chains = new ArrayList<>();
        Map<GatewayTLSSDSConfig, List<String>> named = new LinkedHashMap<>();
        overrides.forEach((host, sds) -> {
            if (!host.equals(ANY_HOST)) {
                named.computeIfAbsent(sds, _ -> new ArrayList<>()).add(host);
            }
        });
        named.forEach((sds, hosts) -> chains.add(SniListeners.matching(hosts, external(tls, sds, chain))));
        GatewayTLSSDSConfig fallback = overrides.getOrDefault(ANY_HOST, config.usesSds() ? config.sds() : null);
        chains.addAll(fallback == null ? listenerChains(reader, tls, chain) : List.of(external(tls, fallback, chain)));
        return chains;
    }

    private static Message external(ServerTls tls, GatewayTLSSDSConfig sds, Function<String, Message> chain) {
        return chain.apply(sds.certResource()).with("transport_socket", tls.external(sds));
    }

    private List<Message> listenerChains(Reader reader, ServerTls tls, Function<String, Message> chain) {
        List<InlineCertificateConfigEntry> inline = new ArrayList<>();
        List<String> files = new ArrayList<>();
        config.certificates().stream()
                .flatMap(reference -> read(reader, reference).stream())
                .distinct()
                .forEach(entry -> {
                    if (entry instanceof InlineCertificateConfigEntry certificate) {
                        inline.add(certificate);
                    } else {
                        files.add(entry.name());
                    }
                });
        if (inline.size() == 1 && files.isEmpty()) {
            return List.of(
                    chain.apply(inline.getFirst().name()).with("transport_socket", tls.inline(inline.getFirst())));
        }
        List<InlineCertificate> parsed =
                inline.stream().map(InlineCertificate::parse).toList();
        Map<String, InlineCertificate> byHost = new HashMap<>();
        for (InlineCertificate certificate : parsed) {
            certificate
                    .hosts()
                    .forEach(host ->
                            byHost.merge(host, certificate, BinaryOperator.maxBy(InlineCertificate.PREFERENCE)));
        }
        List<Message> chains = new ArrayList<>();
        for (InlineCertificate certificate : parsed) {
            List<String> hosts = certificate.hosts().stream()
                    .filter(host -> certificate.equals(byHost.get(host)) && !overrides.containsKey(host))
                    .toList();
            if (!hosts.isEmpty()) {
                chains.add(SniListeners.matching(
                                hosts, chain.apply(certificate.entry().name()))
                        .with("transport_socket", tls.inline(certificate.entry())));
            }
        }
        chains.add(chain.apply(files.size() == 1 ? files.getFirst() : "default")
                .with("transport_socket", files.isEmpty() ? tls.leaf(reader, leaf) : tls.secrets(files)));
        return chains;
    }

    private static Optional<ConfigEntry> read(Reader reader, ResourceReference reference) {
        return reader.get(new Input.Entry(reference.kind(), reference.name()));
    }
}
