package dev.praetor.envoy.gateway;

import dev.praetor.base.Lists;
import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.common.FixedResource;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.MeshDirectionalTLSConfig;
import dev.praetor.model.config.entry.ResourceReference;
import dev.praetor.model.config.gateway.APIGatewayListener;
import dev.praetor.model.config.gateway.APIGatewayTLSConfiguration;
import dev.praetor.model.config.gateway.FileSystemCertificateConfigEntry;
import dev.praetor.model.config.gateway.InlineCertificateConfigEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/** The certificates of an API gateway's listener. */
record ApiCertificates(String gateway, APIGatewayListener listener) {
    /** Returns whether the listener serves TLS. */
    boolean required() {
        return !Lists.orEmpty(listener.tls().certificates()).isEmpty();
    }

    /**
     * Adds the secrets, and returns false if the listener must stay closed because all its certificates are missing.
     */
    boolean addTo(Gateway target) {
        boolean found = false;
        for (ResourceReference reference : Lists.orEmpty(listener.tls().certificates())) {
            ConfigEntry entry = read(target.reader(), reference).orElse(null);
            found |= entry != null;
            if (entry == null) {
                target.manifest()
                        .warn("listener " + GoQuote.quote(listener.name()) + ": " + reference.kind() + " "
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
        return found || !required();
    }

    /**
     * Returns the filter chains. Among several inline certificates, the newest one for a host name serves it. Other
     * clients get a certificate from the file system, or else the gateway's own.
     *
     * @param chain builds a filter chain without TLS from the name of its metrics
     */
    List<Message> filterChains(Reader reader, Function<String, Message> chain) {
        APIGatewayTLSConfiguration config = listener.tls();
        ServerTls tls = new ServerTls(
                new MeshDirectionalTLSConfig(config.minVersion(), config.maxVersion(), config.cipherSuites()),
                listener.protocol());
        List<InlineCertificateConfigEntry> inline = new ArrayList<>();
        List<String> files = new ArrayList<>();
        Lists.orEmpty(config.certificates()).stream()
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
                    .filter(host -> certificate.equals(byHost.get(host)))
                    .toList();
            if (!hosts.isEmpty()) {
                chains.add(SniListeners.matching(
                                hosts, chain.apply(certificate.entry().name()))
                        .with("transport_socket", tls.inline(certificate.entry())));
            }
        }
        chains.add(chain.apply(files.size() == 1 ? files.getFirst() : "default")
                .with(
                        "transport_socket",
                        files.isEmpty() ? tls.leaf(reader, new Input.Leaf(gateway)) : tls.secrets(files)));
        return chains;
    }

    private static Optional<ConfigEntry> read(Reader reader, ResourceReference reference) {
        return reader.get(new Input.Entry(reference.kind(), reference.name()));
    }
}
