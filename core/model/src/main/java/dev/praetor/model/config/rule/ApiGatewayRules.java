package dev.praetor.model.config.rule;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.config.Protocols;
import dev.praetor.model.config.entry.ResourceReference;
import dev.praetor.model.config.gateway.APIGatewayConfigEntry;
import dev.praetor.model.config.gateway.APIGatewayConfigEntryBuilder;
import dev.praetor.model.config.gateway.APIGatewayListener;
import dev.praetor.model.config.gateway.APIGatewayListenerBuilder;
import dev.praetor.model.config.gateway.APIGatewayTLSConfiguration;
import dev.praetor.model.config.gateway.FileSystemCertificateConfigEntry;
import dev.praetor.model.config.gateway.GatewayTLSConfig;
import dev.praetor.model.config.gateway.GatewayTLSConfigCodec;
import dev.praetor.model.config.gateway.InlineCertificateConfigEntry;
import dev.praetor.model.config.gateway.ListenerTls;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Rules for {@code api-gateway}. */
final class ApiGatewayRules {

    private static final Set<String> CERTIFICATES =
            Set.of(InlineCertificateConfigEntry.KIND, FileSystemCertificateConfigEntry.KIND);

    private static final int MAX_PORT = 65_535;

    private ApiGatewayRules() {}

    static APIGatewayConfigEntry validate(APIGatewayConfigEntry input) {
        APIGatewayConfigEntry entry = APIGatewayConfigEntryBuilder.from(input)
                .listeners(EntryValidation.mapEach(input.listeners(), ApiGatewayRules::normalize))
                .build();
        List<APIGatewayListener> listeners = orEmpty(entry.listeners());
        EntryValidation.requireNoErrors(EntryValidation.metaErrors(entry.meta()));
        EntryValidation.require(!listeners.isEmpty(), "api gateway must have at least one listener");
        requireNames(listeners);
        requirePorts(listeners);
        GatewayTLSConfig defaults = Objects.requireNonNullElse(entry.tls(), GatewayTLSConfigCodec.ZERO);
        TlsRules.require(defaults.tlsMinVersion(), defaults.tlsMaxVersion(), defaults.cipherSuites());
        LimitRules.require("Defaults", entry.defaults());
        for (APIGatewayListener listener : listeners) {
            require(listener);
            requireTls(listener.name(), listener.tls(), ListenerTls.of(entry.tls(), listener.tls()));
        }
        return entry;
    }

    private static APIGatewayListener normalize(APIGatewayListener listener) {
        APIGatewayTLSConfiguration tls = listener.tls();
        return APIGatewayListenerBuilder.from(listener)
                .protocol(listener.protocol().toLowerCase(Locale.ROOT))
                .tls(new APIGatewayTLSConfiguration(
                        EntryValidation.mapEach(
                                tls.certificates(),
                                certificate -> Routes.withKind(certificate, InlineCertificateConfigEntry.KIND)),
                        tls.maxVersion(),
                        tls.minVersion(),
                        tls.cipherSuites(),
                        tls.sds()))
                .build();
    }

    private static void requireNames(List<APIGatewayListener> listeners) {
        Set<String> names = new HashSet<>();
        for (APIGatewayListener listener : listeners) {
            String name = listener.name();
            EntryValidation.require(
                    !name.isEmpty() && name.chars().allMatch(ApiGatewayRules::isNameCharacter),
                    "listener name " + GoQuote.quote(name)
                            + " is invalid, must be at least 1 character and contain only letters, numbers, or dashes");
            EntryValidation.require(names.add(name), "found multiple listeners with the name " + GoQuote.quote(name));
        }
    }

    private static boolean isNameCharacter(int character) {
        return character == '-'
                || character >= '0' && character <= '9'
                || character >= 'a' && character <= 'z'
                || character >= 'A' && character <= 'Z';
    }

    /** The gateway merges listeners that share a port. */
    private static void requirePorts(List<APIGatewayListener> listeners) {
        Map<Integer, APIGatewayListener> byPort = new HashMap<>();
        for (APIGatewayListener listener : listeners) {
            APIGatewayListener previous = byPort.put(listener.port(), listener);
            EntryValidation.require(
                    previous == null
                            || previous.hostname().equals(listener.hostname())
                                    && previous.protocol().equals(listener.protocol())
                                    && Objects.equals(
                                            previous.tls().sds(), listener.tls().sds())
                                    && Objects.equals(previous.maxRequestHeadersKb(), listener.maxRequestHeadersKb()),
                    "listeners " + GoQuote.quote(previous == null ? "" : previous.name()) + " and "
                            + GoQuote.quote(listener.name()) + " cannot be merged");
        }
    }

    private static void require(APIGatewayListener listener) {
        boolean tcp = listener.protocol().equals("tcp");
        // The message is that of Consul 1.21, which lacks http2 and grpc.
        EntryValidation.require(
                tcp || Protocols.isHttp(listener.protocol()),
                "unsupported listener protocol " + GoQuote.quote(listener.protocol())
                        + ", must be one of 'tcp', or 'http'");
        EntryValidation.require(
                !tcp || listener.hostname().isEmpty(), "hostname specification is not supported when using TCP");
        EntryValidation.require(
                listener.port() > 0 && listener.port() <= MAX_PORT,
                "listener port " + listener.port() + " not in the range 1-65535");
        EntryValidation.require(
                Hosts.hasValidWildcard(listener.hostname()),
                "host " + GoQuote.quote(listener.hostname())
                        + " is not valid, a wildcard specifier is only allowed as the left-most label");
        APIGatewayTLSConfiguration tls = listener.tls();
        for (ResourceReference certificate : orEmpty(tls.certificates())) {
            EntryValidation.require(
                    CERTIFICATES.contains(certificate.kind()),
                    "unsupported certificate kind: " + GoQuote.quote(certificate.kind())
                            + ", must be 'file-system-certificate' or 'inline-certificate'");
            EntryValidation.require(!certificate.name().isEmpty(), "certificate reference must have a name");
        }
        LimitRules.requireHeaderLimit(listener.maxRequestHeadersKb());
    }

    private static void requireTls(String listener, APIGatewayTLSConfiguration own, ListenerTls merged) {
        TlsRules.require(own.minVersion(), own.maxVersion(), own.cipherSuites());
        TlsRules.require(merged.limits().tlsMinVersion(), merged.limits().tlsMaxVersion(), own.cipherSuites());
        String subject = "listener " + GoQuote.quote(listener) + ": ";
        EntryValidation.require(
                own.sds() == null || merged.certificates().isEmpty(),
                subject + "TLS.SDS and TLS.Certificates are mutually exclusive");
        EntryValidation.require(own.sds() == null || merged.usesSds(), subject + "TLS.SDS needs a CertResource");
        EntryValidation.require(
                !merged.usesSds() || !merged.sds().clusterName().isEmpty(),
                subject + "TLS.SDS needs a ClusterName, on the listener or on the gateway");
    }
}
