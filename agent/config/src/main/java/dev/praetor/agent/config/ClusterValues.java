package dev.praetor.agent.config;

import dev.praetor.agent.config.key.AllKeys;
import dev.praetor.agent.config.key.EnrollmentKeys;
import dev.praetor.agent.config.key.Key;
import dev.praetor.agent.config.key.Kind;
import dev.praetor.agent.config.key.Scope;
import dev.praetor.agent.config.key.ServerKeys;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.json.JsonNumber;
import dev.praetor.base.json.JsonSyntaxException;
import dev.praetor.base.json.JsonTree;
import dev.praetor.model.join.ClusterAuthority;
import dev.praetor.model.settings.SettingsFile;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Converts the settings of {@link Scope#CLUSTER} to and from the JSON values that the cluster stores. The encoding is
 * canonical, so that {@code "60s"} and {@code "1m"} are not a difference. Pure.
 */
public final class ClusterValues {

    private static final List<Key<?>> KEYS = AllKeys.withScope(Scope.CLUSTER);

    /**
     * A server's configuration under the cluster's values.
     *
     * @param rejected why values were not used, by setting name
     */
    public record Inherited(RuntimeConfig config, Map<String, String> rejected) {}

    private ClusterValues() {}

    /** Returns the values that a server's files state, by setting name. */
    public static Map<String, String> of(Settings settings) {
        Map<String, String> values = new TreeMap<>();
        for (Key<?> key : KEYS) {
            if (settings.has(key)) {
                values.put(
                        key.name(),
                        key.equals(ServerKeys.SNAPSHOT_AGENT)
                                ? SnapshotAgentConfig.shared(settings)
                                : json(settings.get(key)));
            }
        }
        return values;
    }

    /** Returns whether user snapshots carry a setting. A name that this release does not know might be a secret. */
    public static boolean isExported(String name) {
        return KEYS.stream().anyMatch(key -> key.name().equals(name) && !key.isSecret());
    }

    static void checkSize(Settings settings) throws ConfigException {
        SettingsFile file = new SettingsFile("", of(settings));
        if (file.bytes() > SettingsFile.MAX_BYTES) {
            throw new ConfigException("the settings that the cluster stores have " + file.bytes()
                    + " bytes, but the limit is " + SettingsFile.MAX_BYTES + "; shorten "
                    + String.join(" or ", file.values().keySet()));
        }
    }

    /** Every list that servers share is a set, so its order is ignored. */
    static String json(Object value) {
        return new String(JsonWriter.encode(plain(value), Codecs.ANY), StandardCharsets.UTF_8);
    }

    private static Object plain(Object value) {
        return switch (value) {
            case Duration duration -> GoDuration.format(duration);
            case Integer number -> Long.valueOf(number);
            case List<?> blocks
            when blocks.stream().anyMatch(Map.class::isInstance) ->
                blocks.stream()
                        .map(block -> new TreeMap<>(Settings.mapOf(block)))
                        .sorted(Comparator.comparing(ClusterValues::json))
                        .toList();
            case List<?> list ->
                list.stream().map(String::valueOf).sorted().distinct().toList();
            default -> value;
        };
    }

    /**
     * Replaces a server's values with the cluster's. They may come from a snapshot or another release, so each is
     * validated like a file's. The schedule is left to {@link SnapshotAgentConfig#embedded}, which needs the environment.
     * A setting that the cluster lacks was removed from it, so it gets its default even if the server's files have it.
     */
    public static Inherited inherit(RuntimeConfig own, Map<String, String> values) {
        RuntimeConfig config = own;
        for (Key<?> key : KEYS) {
            if (own.settings().has(key) && !values.containsKey(key.name()) && !key.equals(ServerKeys.SNAPSHOT_AGENT)) {
                config = config.withSettings(config.settings().with(key, null));
            }
        }
        Map<String, String> rejected = new TreeMap<>();
        for (Key<?> key : KEYS) {
            String json = values.get(key.name());
            if (json == null || key.equals(ServerKeys.SNAPSHOT_AGENT)) {
                continue;
            }
            try {
                RuntimeConfig changed = config.withSettings(config.settings().with(key, decode(key, json)));
                validate(changed);
                config = changed;
            } catch (ConfigException invalid) {
                rejected.put(key.name(), invalid.text());
            }
        }
        return new Inherited(config, rejected);
    }

    private static void validate(RuntimeConfig config) throws ConfigException {
        AgentlessConfig.validate(config, _ -> {});
        CleanupConfig.validate(config.settings());
        HeartbeatConfig.validate(config.settings());
        KeyRuleConfig.validate(config.settings());
        MeshRules.checkVirtualIpRanges(config.settings());
        if (config.settings().get(EnrollmentKeys.CERT_TTL).compareTo(ClusterAuthority.MIN_CERT_TTL) < 0) {
            throw new ConfigException(
                    EnrollmentKeys.CERT_TTL + " must be at least " + GoDuration.format(ClusterAuthority.MIN_CERT_TTL));
        }
    }

    private static Object decode(Key<?> key, String json) throws ConfigException {
        try {
            Object value = decode(key.kind(), JsonTree.parse(json.getBytes(StandardCharsets.UTF_8)));
            if (value == null) {
                throw new ConfigException(key + " has the wrong type");
            }
            return value;
        } catch (JsonSyntaxException | GoParseException | NumberFormatException malformed) {
            throw new ConfigException(key + " is malformed");
        }
    }

    private static @Nullable Object decode(Kind kind, @Nullable Object value) throws GoParseException {
        return switch (value) {
            case Boolean flag when kind == Kind.BOOL -> flag;
            case String text when kind == Kind.STRING -> text;
            case String text when kind == Kind.DURATION -> GoDuration.format(GoDuration.parse(text));
            case JsonNumber number when kind == Kind.INT -> Long.valueOf(number.text());
            case JsonNumber number when kind == Kind.FLOAT -> Double.valueOf(number.doubleValue());
            case List<?> list when kind == Kind.STRINGS && list.stream().allMatch(String.class::isInstance) -> list;
            case List<?> list
            when kind == Kind.OBJECTS && list.stream().allMatch(Map.class::isInstance) ->
                list.stream().map(ClusterValues::block).toList();
            case null, default -> null;
        };
    }

    /** The fields' types are left to {@link #validate}. */
    private static Map<String, Object> block(@Nullable Object json) {
        Map<String, Object> fields = new TreeMap<>(Settings.mapOf(json));
        fields.replaceAll((_, field) -> field instanceof JsonNumber number ? Long.valueOf(number.text()) : field);
        return fields;
    }
}
