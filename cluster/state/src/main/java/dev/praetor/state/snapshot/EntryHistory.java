package dev.praetor.state.snapshot;

import dev.praetor.model.config.EntryKind;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.gateway.BoundAPIGatewayConfigEntry;
import dev.praetor.model.migration.ConsulRelease;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The releases of Consul that added each config entry kind and option after 1.15.0, from its changelog. Where the
 * changelog does not say, a row has the first release that certainly has the option. Derived fields, such as {@code
 * Hash}, are not listed. Pure.
 */
final class EntryHistory {

    private static final String ROOT = "Entry";

    /** Maps whose keys the user chooses. */
    private static final Set<String> FREE_FORM = Set.of("Meta", "LegacyMeta", "Config", "Arguments", "Add", "Set");

    private static final Map<String, ConsulRelease> KINDS = Map.of(
            "jwt-provider", release("1.16"),
            "sameness-group", release("1.16"),
            "file-system-certificate", release("1.19"));

    /**
     * Each row has the release, the kind or {@code *}, and the end of a field's path. The path starts with {@code
     * Entry}, and omits list positions. With {@code =VALUE}, only that value is new.
     */
    private static final List<Option> OPTIONS =
            """
            1.15.1 service-resolver    Entry.RequestTimeout
            1.15.3 *                   MaxEjectionPercent BaseEjectionTime
            1.16   *                   MutualTLSMode=permissive SamenessGroup ConsulVersion EnvoyVersion
            1.16   *                   EnvoyExtensions.Name=builtin/ext-authz EnvoyExtensions.Name=builtin/wasm
            1.16   *                   EnvoyExtensions.Name=builtin/property-override
            1.16   mesh                AllowEnablingPermissiveMutualTLS
            1.16   proxy-defaults      FailoverPolicy
            1.16   service-intentions  JWT
            1.16   service-resolver    Policy
            1.17   *                   PrioritizeByLocality EnvoyExtensions.Name=builtin/otel-access-logging
            1.17   api-gateway         Listeners.Default Listeners.Override
            1.17   http-route          JWT ResponseFilters RetryFilter TimeoutFilter
            1.17   service-defaults    RateLimits
            1.17.3 service-router      CaseInsensitive
            1.18.2 terminating-gateway DisableAutoHostRewrite
            1.19.2 mesh                ValidateClusters
            1.20.1 mesh                HTTP.Incoming
            1.20.1 service-intentions  Contains IgnoreCase
            1.21.5 *                   MaxRequestHeadersKB
            2.0    api-gateway         Entry.TLS
            2.1    *                   Consecutive5xx ConsecutiveGatewayFailure EnforcingConsecutiveGatewayFailure
            2.1    api-gateway         Entry.Defaults Listeners.TLS.SDS Listeners.Protocol=http2 Listeners.Protocol=grpc
            2.1    http-route          Invert Services.Limits Services.TLS
            2.1    mesh                ECDHCurves
            2.1    service-defaults    Limits.PassiveHealthCheck
            2.1    tcp-route           Services.Limits Services.TLS
            """.lines().flatMap(EntryHistory::parse).toList();

    /** @param value the only new value, or empty if the whole field is new */
    private record Option(ConsulRelease since, String kind, String suffix, String value) {

        boolean matches(String path, Object found) {
            return path.endsWith(suffix) && (value.isEmpty() || value.equals(found));
        }
    }

    private final ConsulRelease release;

    EntryHistory(ConsulRelease release) {
        this.release = release;
    }

    private static ConsulRelease release(String version) {
        return ConsulRelease.parse(version).orElseThrow();
    }

    private static Stream<Option> parse(String row) {
        String[] cells = row.split(" +", -1);
        return Stream.of(cells)
                .skip(2)
                .map(cell -> cell.split("=", 2))
                .map(field ->
                        new Option(release(cells[0]), cells[1], "." + field[0], field.length > 1 ? field[1] : ""));
    }

    boolean hasKind(String kind) {
        return !release.isBefore(KINDS.getOrDefault(kind, release));
    }

    /** Returns the options that an entry sets and that the release lacks. */
    SortedSet<String> missingOptions(ConfigEntry entry) {
        SortedSet<String> found = new TreeSet<>();
        List<Option> missing = missing(entry.kind());
        // A bound gateway has no options, and its services cannot be read as a tree.
        if (!missing.isEmpty() && !(entry instanceof BoundAPIGatewayConfigEntry)) {
            byte[] encoded = MsgpackWriter.encode(entry, EntryKind.of(entry).codec());
            collect("." + ROOT, new MsgpackReader(encoded).any(), missing, found);
        }
        return found;
    }

    private List<Option> missing(String kind) {
        return OPTIONS.stream()
                .filter(option -> release.isBefore(option.since()))
                .filter(option -> option.kind().equals("*") || option.kind().equals(kind))
                .toList();
    }

    private static void collect(String path, @Nullable Object value, List<Option> missing, Set<String> found) {
        if (value == null || isEmpty(value)) {
            return;
        }
        for (Option option : missing) {
            if (option.matches(path, value)) {
                String field = path.substring(ROOT.length() + 2);
                found.add(option.value().isEmpty() ? field : field + " = " + option.value());
                return;
            }
        }
        if (value instanceof List<?> elements) {
            elements.forEach(element -> collect(path, element, missing, found));
        } else if (value instanceof Map<?, ?> fields) {
            fields.forEach((name, field) -> {
                if (!FREE_FORM.contains(String.valueOf(name))) {
                    collect(path + "." + name, field, missing, found);
                }
            });
        }
    }

    private static boolean isEmpty(@Nullable Object value) {
        return switch (value) {
            case null -> true;
            case Boolean flag -> !flag;
            case Number number -> number.doubleValue() == 0;
            case String text -> text.isEmpty();
            case List<?> elements -> elements.isEmpty();
            case Map<?, ?> fields -> fields.values().stream().allMatch(EntryHistory::isEmpty);
            default -> false;
        };
    }
}
