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
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/**
 * The certificates of an API gateway's listener.
 *
 * @param leaf the gateway's own certificate
 * @param overrides the certificates of routes by host name, where {@code *} stands for all other names
 * @param shielded the host names of routes without a certificate, which a wildcard override must not capture
 */
record ApiCertificates(
        ListenerTls config,
        String protocol,
        Input.Leaf leaf,
        Map<String, GatewayTLSSDSConfig> overrides,
        List<String> shielded) {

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
        Map<String, Choice> own =
                config.usesSds() ? Map.of(ANY_HOST, external(tls, config.sds())) : listenerChoices(reader, tls);
        Map<String, Choice> byHost = new LinkedHashMap<>();
        overrides.forEach((host, sds) -> byHost.put(host, external(tls, sds)));
        shielded.forEach(host -> byHost.put(host, match(own, host)));
        if (!overrides.containsKey(ANY_HOST)) {
            own.forEach(byHost::putIfAbsent);
        }
        Choice fallback = Objects.requireNonNull(byHost.remove(ANY_HOST));
        Map<Choice, List<String>> hosts = new LinkedHashMap<>();
        byHost.forEach((host, choice) ->
                hosts.computeIfAbsent(choice, _ -> new ArrayList<>()).add(host));
        List<Message> chains = new ArrayList<>();
        hosts.forEach((choice, names) -> chains.add(SniListeners.matching(names, choice.secure(chain))));
        chains.add(fallback.secure(chain));
        return chains;
    }

    /** A certificate, as the name of its metrics and its transport socket. */
    private record Choice(String name, Message socket) {
        Message secure(Function<String, Message> chain) {
            return chain.apply(name).with("transport_socket", socket);
        }
    }

    /** Chooses as Envoy does: the exact name, then the longest wildcard, then the default. */
    private static Choice match(Map<String, Choice> choices, String host) {
        Choice found = choices.get(host);
        for (int dot = host.indexOf('.'); found == null && dot >= 0; dot = host.indexOf('.', dot + 1)) {
            found = choices.get(ANY_HOST + host.substring(dot));
        }
        return found == null ? Objects.requireNonNull(choices.get(ANY_HOST)) : found;
    }

    private static Choice external(ServerTls tls, GatewayTLSSDSConfig sds) {
        return new Choice(sds.certResource(), tls.external(sds));
    }

    /** Returns the listener's own certificates by host name, including one for {@link #ANY_HOST}. */
    private Map<String, Choice> listenerChoices(Reader reader, ServerTls tls) {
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
            return Map.of(ANY_HOST, new Choice(inline.getFirst().name(), tls.inline(inline.getFirst())));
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
        Map<String, Choice> choices = new LinkedHashMap<>();
        for (InlineCertificate certificate : parsed) {
            Choice choice = new Choice(certificate.entry().name(), tls.inline(certificate.entry()));
            certificate.hosts().stream()
                    .filter(host -> certificate.equals(byHost.get(host)))
                    .forEach(host -> choices.put(host, choice));
        }
        choices.put(
                ANY_HOST,
                new Choice(
                        files.size() == 1 ? files.getFirst() : "default",
                        files.isEmpty() ? tls.leaf(reader, leaf) : tls.secrets(files)));
        return Collections.unmodifiableMap(choices);
    }

    private static Optional<ConfigEntry> read(Reader reader, ResourceReference reference) {
        return reader.get(new Input.Entry(reference.kind(), reference.name()));
    }
}
