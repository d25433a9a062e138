package dev.praetor.state.catalog;

import dev.praetor.model.catalog.NodeService;
import dev.praetor.state.command.CommandRejectedException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The limits of metadata (http-api.md row "Service meta" of section 1.6). */
public final class MetaLimits {

    private static final int MAX_PAIRS = 64;
    private static final int MAX_KEY_BYTES = 128;
    private static final int MAX_VALUE_BYTES = 512;
    private static final String RESERVED_PREFIX = "consul-";

    private MetaLimits() {}

    /** Rejects a service whose metadata violates a limit, naming the first offending pair in key order. */
    public static void check(String node, NodeService service) {
        String problem = problem(withoutFederationKey(service.kind(), service.meta()), false);
        if (problem != null) {
            throw new CommandRejectedException(
                    "Invalid Service Meta for node " + node + " and serviceID " + service.id() + ": " + problem);
        }
    }

    /** Returns the metadata without the WAN federation marker, the only reserved key that a service may have. */
    public static @Nullable Map<String, String> withoutFederationKey(String kind, @Nullable Map<String, String> meta) {
        if (meta == null || !kind.equals(MeshGateways.KIND) || !meta.containsKey(MeshGateways.WAN_FEDERATION_KEY)) {
            return meta;
        }
        Map<String, String> rest = new TreeMap<>(meta);
        rest.remove(MeshGateways.WAN_FEDERATION_KEY);
        return rest;
    }

    /**
     * Returns the first violation, or {@code null} if there is none.
     *
     * @param allowReserved whether keys with Consul's reserved prefix are allowed
     */
    public static @Nullable String problem(@Nullable Map<String, String> meta, boolean allowReserved) {
        if (meta == null) {
            return null;
        }
        if (meta.size() > MAX_PAIRS) {
            return "Node metadata cannot contain more than 64 key/value pairs";
        }
        String firstKey = null;
        String first = null;
        for (Map.Entry<String, String> pair : meta.entrySet()) {
            String problem = problem(pair.getKey(), pair.getValue(), allowReserved);
            if (problem != null && (firstKey == null || pair.getKey().compareTo(firstKey) < 0)) {
                firstKey = pair.getKey();
                first = problem;
            }
        }
        return first == null
                ? null
                : "Couldn't load metadata pair ('" + firstKey + "', '" + meta.get(firstKey) + "'): " + first;
    }

    private static @Nullable String problem(String key, String value, boolean allowReserved) {
        if (key.isEmpty()) {
            return "Key cannot be blank";
        }
        for (int position = 0; position < key.length(); position++) {
            if (!isKeyCharacter(key.charAt(position))) {
                return "Key contains invalid characters";
            }
        }
        if (key.length() > MAX_KEY_BYTES) {
            return "Key is too long (limit: 128 characters)";
        }
        if (key.startsWith(RESERVED_PREFIX) && !allowReserved) {
            return "Key prefix 'consul-' is reserved for internal use";
        }
        if (value.getBytes(StandardCharsets.UTF_8).length > MAX_VALUE_BYTES) {
            return "Value is too long (limit: 512 characters)";
        }
        return null;
    }

    private static boolean isKeyCharacter(int character) {
        return (character >= 'a' && character <= 'z')
                || (character >= 'A' && character <= 'Z')
                || (character >= '0' && character <= '9')
                || character == '_'
                || character == '-';
    }
}
