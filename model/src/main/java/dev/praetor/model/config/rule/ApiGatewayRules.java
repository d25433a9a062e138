package dev.praetor.model.config.rule;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.config.entry.ResourceReference;
import dev.praetor.model.config.gateway.APIGatewayConfigEntry;
import dev.praetor.model.config.gateway.APIGatewayConfigEntryBuilder;
import dev.praetor.model.config.gateway.APIGatewayListener;
import dev.praetor.model.config.gateway.APIGatewayListenerBuilder;
import dev.praetor.model.config.gateway.APIGatewayTLSConfiguration;
import dev.praetor.model.config.gateway.FileSystemCertificateConfigEntry;
import dev.praetor.model.config.gateway.InlineCertificateConfigEntry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
        listeners.forEach(ApiGatewayRules::require);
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
                        tls.cipherSuites()))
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
                                    && previous.protocol().equals(listener.protocol()),
                    "listeners " + GoQuote.quote(previous == null ? "" : previous.name()) + " and "
                            + GoQuote.quote(listener.name()) + " cannot be merged");
        }
    }

    private static void require(APIGatewayListener listener) {
        boolean tcp = listener.protocol().equals("tcp");
        EntryValidation.require(
                tcp || listener.protocol().equals("http"),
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
        TlsRules.require(tls.minVersion(), tls.maxVersion(), tls.cipherSuites());
    }
}
