package dev.praetor.model.config.rule;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.catalog.AccessLogsConfig;
import dev.praetor.model.config.entry.ProxyConfigEntry;
import dev.praetor.model.config.entry.ProxyConfigEntryBuilder;
import dev.praetor.model.config.entry.ServiceResolverFailoverPolicy;
import dev.praetor.model.config.entry.ServiceResolverPrioritizeByLocality;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Rules for {@code proxy-defaults}. */
final class ProxyDefaultsRules {

    private static final String NAME = "global";
    private static final String FILE = "file";
    private static final Set<String> LOG_TYPES = Set.of("", "stdout", "stderr", FILE);
    private static final Set<String> FAILOVER_MODES = Set.of("", "sequential", "order-by-locality");

    private ProxyDefaultsRules() {}

    static ProxyConfigEntry validate(ProxyConfigEntry input) {
        EntryValidation.require(
                input.name().isEmpty() || input.name().equals(NAME),
                "invalid name (" + GoQuote.quote(input.name()) + "), only \"global\" is supported");
        requireLogs(input.accessLogs());
        EntryValidation.requireNoErrors(EntryValidation.metaErrors(input.meta()));
        EntryValidation.requireNoErrors(ExtensionRules.errors(input.envoyExtensions()));
        requireFailover(input.failoverPolicy());
        requireNoPriority(input.prioritizeByLocality());
        MutualTls.requireMode(input.mutualTlsMode());
        return ProxyConfigEntryBuilder.from(input).name(NAME).build();
    }

    private static void requireLogs(AccessLogsConfig logs) {
        boolean file = logs.type().equals(FILE);
        EntryValidation.require(LOG_TYPES.contains(logs.type()), "invalid access log type: " + logs.type());
        EntryValidation.require(
                !file || !logs.path().isEmpty(), "path must be specified when using file type access logs");
        EntryValidation.require(
                logs.jsonFormat().isEmpty() || logs.textFormat().isEmpty(),
                "cannot specify both access log JSONFormat and TextFormat");
        EntryValidation.require(file || logs.path().isEmpty(), "path is only valid for file type access logs");
        if (!logs.jsonFormat().isEmpty()) {
            try {
                JsonReader.decodeWhole(
                        logs.jsonFormat().getBytes(StandardCharsets.UTF_8), Codecs.ANY, JsonMode.LENIENT);
            } catch (JsonException malformed) {
                throw new EntryException("invalid access log json for JSON format: " + malformed.getMessage());
            }
        }
    }

    static void requireFailover(@Nullable ServiceResolverFailoverPolicy policy) {
        EntryValidation.require(
                policy == null || FAILOVER_MODES.contains(policy.mode()),
                "Failover-policy mode must be one of '', 'sequential', or 'order-by-locality'");
    }

    static void requireNoPriority(@Nullable ServiceResolverPrioritizeByLocality priority) {
        EntryValidation.require(
                priority == null || priority.mode().isEmpty(), "Prioritize-by-locality requires Consul Enterprise ");
    }
}
