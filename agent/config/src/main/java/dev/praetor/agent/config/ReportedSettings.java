package dev.praetor.agent.config;

import dev.praetor.agent.config.key.AclKeys;
import dev.praetor.agent.config.key.AllKeys;
import dev.praetor.agent.config.key.DnsKeys;
import dev.praetor.agent.config.key.EnrollmentKeys;
import dev.praetor.agent.config.key.Key;
import dev.praetor.agent.config.key.Kind;
import dev.praetor.agent.config.key.MeshKeys;
import dev.praetor.agent.config.key.NodeKeys;
import dev.praetor.agent.config.key.RpcKeys;
import dev.praetor.agent.config.key.ServerKeys;
import dev.praetor.agent.config.key.TlsKeys;
import dev.praetor.base.json.JsonNumber;
import dev.praetor.base.json.JsonTree;
import dev.praetor.model.intention.IntentionDefault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads settings from the {@code DebugConfig} of Consul's {@code agent/self}, in the format of
 * {@link ComparedSettings}. A setting that the release lacks or hides is omitted. Pure.
 */
public final class ReportedSettings {
    private static final String METHOD = "AutoConfig.Authorizer.AuthMethod.Config.";
    private static final List<String> REQUEST_LIMITS_MODES = List.of("disabled", "permissive", "enforcing");

    /** The fields of derived values, which their keys do not declare. */
    private static final Map<Key<?>, String> FIELDS = Map.ofEntries(
            Map.entry(NodeKeys.DATACENTER, "Datacenter"),
            Map.entry(NodeKeys.PRIMARY_DATACENTER, "PrimaryDatacenter"),
            Map.entry(TlsKeys.INTERNAL_RPC.verifyIncoming, "TLS.InternalRPC.VerifyIncoming"),
            Map.entry(TlsKeys.INTERNAL_RPC.verifyOutgoing, "TLS.InternalRPC.VerifyOutgoing"),
            Map.entry(TlsKeys.INTERNAL_RPC.verifyServerHostname, "TLS.InternalRPC.VerifyServerHostname"),
            Map.entry(TlsKeys.HTTPS.verifyIncoming, "TLS.HTTPS.VerifyIncoming"),
            Map.entry(TlsKeys.GRPC.verifyIncoming, "TLS.GRPC.VerifyIncoming"),
            Map.entry(RpcKeys.ENABLE_STREAMING, "RPCConfig.EnableStreaming"),
            Map.entry(RpcKeys.REQUEST_LIMITS_MODE, "RequestLimitsMode"),
            Map.entry(DnsKeys.RECURSORS, "DNSRecursors"),
            Map.entry(EnrollmentKeys.EXPIRATION_LEEWAY, METHOD + "ExpirationLeeway"),
            Map.entry(EnrollmentKeys.NOT_BEFORE_LEEWAY, METHOD + "NotBeforeLeeway"),
            Map.entry(EnrollmentKeys.CLOCK_SKEW_LEEWAY, METHOD + "ClockSkewLeeway"));

    private ReportedSettings() {}

    /** Returns the values of a configuration, including the local settings that {@link ComparedSettings} omits. */
    public static Map<String, String> of(RuntimeConfig config) {
        Map<String, String> values = parse(JsonTree.parse(DebugConfig.of(config, "")));
        values.putAll(ComparedSettings.of(config));
        return values;
    }

    /** Returns the values in a parsed {@code DebugConfig}, by setting name. */
    public static Map<String, String> parse(@Nullable Object debugConfig) {
        Map<String, String> values = new TreeMap<>();
        for (Key<?> key : AllKeys.current()) {
            Object found = find(debugConfig, key);
            Object value = found == null ? null : convert(key, found);
            if (value != null) {
                values.put(key.name(), ComparedSettings.text(value));
            }
        }
        if (find(debugConfig, AclKeys.DEFAULT_POLICY) instanceof String aclPolicy) {
            // Consul's older releases lack the setting. Consul's proxies ignore an unknown value, while Praetor's deny.
            String policy = find(debugConfig, MeshKeys.DEFAULT_INTENTION_POLICY) instanceof String set
                            && List.of("allow", "deny").contains(set)
                    ? set
                    : "";
            values.put(
                    MeshKeys.DEFAULT_INTENTION_POLICY.name(),
                    ComparedSettings.text(IntentionDefault.of(policy, aclPolicy.equals("allow"))
                            .action()));
        }
        return values;
    }

    /** Returns null if the field is missing. Go writes an empty list or map as null. */
    private static @Nullable Object find(@Nullable Object tree, Key<?> key) {
        String path = FIELDS.getOrDefault(
                key, key.debugFields().isEmpty() ? "" : key.debugFields().getFirst());
        Object value = tree;
        for (String name : path.split("\\.", -1)) {
            if (!(value instanceof Map<?, ?> object) || !object.containsKey(name)) {
                return null;
            }
            value = object.get(name);
        }
        if (value == null && key.kind() == Kind.STRINGS) {
            return List.of();
        }
        return value == null && key.kind() == Kind.MAP ? Map.of() : value;
    }

    private static @Nullable Object convert(Key<?> key, Object value) {
        return switch (value) {
            case Boolean flag -> flag;
            case String text when text.equals(Secrets.HIDDEN) -> null;
            case String text
            when key.equals(DnsKeys.DOMAIN) || key.equals(DnsKeys.ALT_DOMAIN) -> ComparedSettings.domain(text);
            // Consul shows zero if its default applies.
            case String text when key.equals(ServerKeys.SESSION_TTL_MIN) && text.equals("0s") -> key.defaultValue();
            case String text -> text;
            case JsonNumber number -> convert(key, number.doubleValue());
            case List<?> list -> list.contains(Secrets.HIDDEN) ? null : list;
            case Map<?, ?> map -> map.containsValue(Secrets.HIDDEN) ? null : map;
            default -> null;
        };
    }

    private static @Nullable Object convert(Key<?> key, double number) {
        if (key.equals(RpcKeys.REQUEST_LIMITS_MODE)) {
            return number >= 0 && number < REQUEST_LIMITS_MODES.size() ? REQUEST_LIMITS_MODES.get((int) number) : null;
        }
        return switch (key.kind()) {
            case DURATION -> Duration.ofNanos((long) number);
            case FLOAT -> Double.valueOf(number == Double.MAX_VALUE ? -1 : number);
            default -> Long.valueOf((long) number);
        };
    }
}
