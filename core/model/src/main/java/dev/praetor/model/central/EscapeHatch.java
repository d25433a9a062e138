package dev.praetor.model.central;

import dev.praetor.model.config.entry.UpstreamConfig;
import dev.praetor.model.config.entry.UpstreamConfigCodec;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.LooseReader;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a proxy's or upstream's {@code Config} that hold raw Envoy configuration.
 *
 * <p>A permission check that matched keys in its own way would miss a spelling that a proxy accepts. So proxies look
 * keys up with {@link #index} and {@link #decodeUpstream}, and {@link #isKey} calls those same methods.
 */
public enum EscapeHatch {
    PUBLIC_LISTENER("envoy_public_listener_json"),
    LOCAL_CLUSTER("envoy_local_cluster_json"),
    LISTENER_TRACING("envoy_listener_tracing_json"),
    BOOTSTRAP_TEMPLATE("envoy_bootstrap_json_tpl"),
    STATIC_CLUSTERS("envoy_extra_static_clusters_json"),
    STATIC_LISTENERS("envoy_extra_static_listeners_json"),
    STATS_SINKS("envoy_extra_stats_sinks_json"),
    STATS_CONFIG("envoy_stats_config_json"),
    TRACING("envoy_tracing_json"),
    UPSTREAM_LISTENER("envoy_listener_json"),
    UPSTREAM_CLUSTER("envoy_cluster_json");

    private final String key;

    EscapeHatch(String key) {
        this.key = key;
    }

    public String key() {
        return key;
    }

    /** Returns a copy of a proxy's {@code Config} in which keys match in any case. */
    public static Map<String, Object> index(@Nullable Map<String, ?> config) {
        Map<String, Object> index = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        if (config != null) {
            index.putAll(config);
        }
        return index;
    }

    /**
     * Decodes an upstream's {@code Config}, in which keys match in any case and with any underscores.
     *
     * @throws JsonException if a value has the wrong type
     */
    public static UpstreamConfig decodeUpstream(Map<String, Object> config) {
        return LooseReader.read(config, UpstreamConfigCodec.INSTANCE).value();
    }

    /** Returns whether a proxy or an upstream would read this key as an escape hatch. */
    static boolean isKey(String key) {
        Map<String, Object> probe = Map.of(key, "1");
        Map<String, Object> index = index(probe);
        if (Arrays.stream(values()).anyMatch(hatch -> index.containsKey(hatch.key))) {
            return true;
        }
        try {
            UpstreamConfig upstream = decodeUpstream(probe);
            return !upstream.envoyListenerJson().isEmpty()
                    || !upstream.envoyClusterJson().isEmpty();
        } catch (JsonException notAString) {
            return false;
        }
    }
}
