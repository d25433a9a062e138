package dev.praetor.model.config.rule;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.config.Protocols;
import dev.praetor.model.config.entry.HTTPHeaderModifiers;
import dev.praetor.model.config.entry.PassiveHealthCheck;
import dev.praetor.model.config.gateway.GatewayTLSConfig;
import dev.praetor.model.config.gateway.IngressGatewayConfigEntry;
import dev.praetor.model.config.gateway.IngressGatewayConfigEntryBuilder;
import dev.praetor.model.config.gateway.IngressListener;
import dev.praetor.model.config.gateway.IngressService;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Rules for {@code ingress-gateway}. */
final class IngressRules {

    private static final String TCP = "tcp";

    private IngressRules() {}

    static IngressGatewayConfigEntry validate(IngressGatewayConfigEntry input) {
        IngressGatewayConfigEntry entry = IngressGatewayConfigEntryBuilder.from(input)
                .listeners(EntryValidation.mapEach(input.listeners(), IngressRules::normalize))
                .build();
        EntryValidation.requireNoErrors(EntryValidation.metaErrors(entry.meta()));
        requireTls(entry.tls());
        for (PassiveHealthCheck check : entry.passiveHealthChecks()) {
            String error = LimitRules.consecutiveError(check);
            EntryValidation.require(error.isEmpty(), "passive health check " + error);
        }
        Set<Integer> ports = new HashSet<>();
        for (IngressListener listener : orEmpty(entry.listeners())) {
            EntryValidation.require(
                    ports.add(listener.port()), "port " + listener.port() + " declared on two listeners");
            require(entry, listener);
        }
        return entry;
    }

    private static IngressListener normalize(IngressListener listener) {
        String protocol =
                listener.protocol().isEmpty() ? TCP : listener.protocol().toLowerCase(Locale.ROOT);
        return new IngressListener(listener.port(), protocol, listener.tls(), listener.services());
    }

    private static void requireTls(GatewayTLSConfig tls) {
        TlsRules.require(tls.tlsMinVersion(), tls.tlsMaxVersion(), tls.cipherSuites());
    }

    private static void require(IngressGatewayConfigEntry entry, IngressListener listener) {
        String protocol = listener.protocol();
        String location = " (listener on port " + listener.port() + ")";
        List<IngressService> services = orEmpty(listener.services());
        EntryValidation.require(
                protocol.equals(TCP) || Protocols.isHttp(protocol),
                "protocol must be 'tcp', 'http', 'http2', or 'grpc'. '" + protocol + "' is an unsupported protocol");
        EntryValidation.require(!services.isEmpty(), "No service declared for listener with port " + listener.port());
        EntryValidation.require(
                services.size() == 1 || Protocols.isHttp(protocol),
                "Multiple services per listener are only supported for L7 protocols, 'http', 'grpc' and 'http2'"
                        + location);
        if (listener.tls() != null) {
            requireTls(listener.tls());
        }
        Set<String> names = new HashSet<>();
        Set<String> hosts = new HashSet<>();
        for (IngressService service : services) {
            requireHeaders("request", service.requestHeaders(), service, listener);
            requireHeaders("response", service.responseHeaders(), service, listener);
            requireName(service, protocol, location);
            EntryValidation.require(
                    names.add(service.name()),
                    "Service " + service.name() + " cannot be added multiple times" + location);
            CertificateSources.require(entry.tls(), listener, service);
            for (String host : orEmpty(service.hosts())) {
                EntryValidation.require(hosts.add(host), "Hosts must be unique within a specific listener" + location);
                requireHost(host, entry.tls().enabled());
            }
        }
    }

    private static void requireHeaders(
            String kind, @Nullable HTTPHeaderModifiers headers, IngressService service, IngressListener listener) {
        EntryValidation.require(
                headers == null
                        || Protocols.isHttp(listener.protocol())
                        || headers.add() == null && headers.set() == null && headers.remove() == null,
                kind + " headers only valid for http, http2 and grpc protocols (service "
                        + GoQuote.quote(service.name()) + " on listener on port " + listener.port() + ")");
    }

    private static void requireName(IngressService service, String protocol, String location) {
        boolean wildcard = service.name().equals(EntryValidation.ALL);
        boolean hostless = orEmpty(service.hosts()).isEmpty();
        if (protocol.equals(TCP)) {
            EntryValidation.require(!wildcard, "Wildcard service name is only valid for protocol = 'http'" + location);
            EntryValidation.require(
                    hostless, "Associating hosts to a service is not supported for the tcp protocol" + location);
        }
        EntryValidation.require(!service.name().isEmpty(), "Service name cannot be blank" + location);
        EntryValidation.require(
                !wildcard || hostless, "Associating hosts to a wildcard service is not supported" + location);
    }

    private static void requireHost(String host, boolean tls) {
        if (host.equals(EntryValidation.ALL)) {
            EntryValidation.require(
                    !tls,
                    "Host '*' is not allowed when TLS is enabled, all hosts must be valid DNS records to add as a"
                            + " DNSSAN");
            return;
        }
        String quoted = GoQuote.quote(host);
        EntryValidation.require(EntryValidation.isDomainName(host), "Host " + quoted + " must be a valid DNS hostname");
        EntryValidation.require(
                Hosts.hasValidWildcard(host),
                "Host " + quoted + " is not valid, a wildcard specifier is only allowed as the leftmost label");
    }
}
