package dev.praetor.model.config.rule;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoErrors;
import dev.praetor.model.config.entry.DestinationConfig;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntryBuilder;
import dev.praetor.model.config.entry.UpstreamConfig;
import dev.praetor.model.config.entry.UpstreamConfigBuilder;
import dev.praetor.model.config.entry.UpstreamConfiguration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Rules for {@code service-defaults}. */
final class ServiceDefaultsRules {

    private static final Set<String> PROTOCOLS = Set.of("", "tcp", "http", "http2", "grpc");
    private static final Set<String> BALANCE_MODES = Set.of("", "exact_balance");
    private static final int MAX_PORT = 65_535;

    private ServiceDefaultsRules() {}

    static ServiceConfigEntry validate(ServiceConfigEntry input) {
        ServiceConfigEntry entry = ServiceConfigEntryBuilder.from(input)
                .protocol(input.protocol().toLowerCase(Locale.ROOT))
                .upstreamConfig(normalize(input.upstreamConfig()))
                .build();
        EntryValidation.require(!entry.name().isEmpty(), "Name is required");
        EntryValidation.require(
                !entry.name().equals(EntryValidation.ALL),
                "service-defaults name must be the name of a service, and not a wildcard");
        MutualTls.requireMode(entry.mutualTlsMode());
        LimitRules.requireHeaderLimit(entry.maxRequestHeadersKb());
        EntryValidation.requireNoErrors(errors(entry));
        return entry;
    }

    private static List<String> errors(ServiceConfigEntry entry) {
        List<String> errors = EntryValidation.metaErrors(entry.meta());
        if (!PROTOCOLS.contains(entry.protocol())) {
            errors.add("invalid value for protocol: " + entry.protocol());
        }
        if (!BALANCE_MODES.contains(entry.balanceInboundConnections())) {
            errors.add("invalid value for balance_inbound_connections: " + entry.balanceInboundConnections());
        }
        if (entry.upstreamConfig() != null && entry.destination() != null) {
            errors.add("UpstreamConfig and Destination are mutually exclusive for service defaults");
            return errors;
        }
        if (entry.upstreamConfig() != null) {
            addUpstreamErrors(entry.upstreamConfig(), errors);
        }
        if (entry.destination() != null) {
            addDestinationErrors(entry.destination(), errors);
        }
        if (entry.rateLimits() != null) {
            errors.add("invalid rate_limits config. Rate limiting is a consul enterprise feature");
        }
        errors.addAll(ExtensionRules.errors(entry.envoyExtensions()));
        return errors;
    }

    private static @Nullable UpstreamConfiguration normalize(@Nullable UpstreamConfiguration input) {
        if (input == null) {
            return null;
        }
        UpstreamConfig defaults = input.defaults();
        return new UpstreamConfiguration(
                EntryValidation.mapEach(input.overrides(), ServiceDefaultsRules::normalize),
                defaults == null ? null : normalize(defaults));
    }

    private static UpstreamConfig normalize(UpstreamConfig input) {
        return UpstreamConfigBuilder.from(input)
                .protocol(input.protocol().toLowerCase(Locale.ROOT))
                .connectTimeoutMs(Math.max(0, input.connectTimeoutMs()))
                .build();
    }

    private static void addUpstreamErrors(UpstreamConfiguration upstreams, List<String> errors) {
        for (UpstreamConfig override : orEmpty(upstreams.overrides())) {
            String error = nameError(override);
            if (error.isEmpty()) {
                error = settingsError(override);
            }
            if (!error.isEmpty()) {
                String peerPrefix = override.peer().isEmpty() ? "" : override.peer() + "/";
                errors.add("error in upstream override for " + peerPrefix + override.name() + ":: " + error);
            }
        }
        UpstreamConfig defaults = upstreams.defaults();
        if (defaults != null) {
            String error = defaults.name().isEmpty() ? settingsError(defaults) : "Name must be empty";
            if (!error.isEmpty()) {
                errors.add("error in upstream defaults: " + error);
            }
        }
    }

    private static String nameError(UpstreamConfig override) {
        if (override.name().isEmpty()) {
            return "Name is required";
        }
        return override.name().equals(EntryValidation.ALL) ? "Wildcard name is not supported" : "";
    }

    private static String settingsError(UpstreamConfig upstream) {
        List<String> errors = new ArrayList<>();
        errors.add(LimitRules.error(upstream.passiveHealthCheck()));
        errors.add(LimitRules.error(upstream.limits()));
        errors.removeIf(String::isEmpty);
        if (!BALANCE_MODES.contains(upstream.balanceOutboundConnections())) {
            errors.add("invalid value for balance_outbound_connections: " + upstream.balanceOutboundConnections());
        }
        return errors.isEmpty() ? "" : GoErrors.format(errors);
    }

    private static void addDestinationErrors(DestinationConfig destination, List<String> errors) {
        List<String> addresses = orEmpty(destination.addresses());
        if (addresses.isEmpty()) {
            errors.add("Destination must contain at least one valid address");
        }
        Set<String> seen = new HashSet<>();
        for (String address : addresses) {
            if (!seen.add(address)) {
                errors.add("Duplicate address '" + address + "' is not allowed");
            } else if (GoAddress.parse(address) == null
                    && (address.contains(EntryValidation.ALL) || !EntryValidation.isDomainName(address))) {
                errors.add("Destination address '" + address + "' is invalid Could not validate address " + address
                        + " as an IP or Hostname");
            }
        }
        if (destination.port() < 1 || destination.port() > MAX_PORT) {
            errors.add("Invalid Port number " + destination.port());
        }
    }
}
