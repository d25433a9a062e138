package dev.praetor.model.wire;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a service registration that only Consul Enterprise supports. They decide where traffic goes, so a request that
 * sets one is rejected. A struct lists them in {@link GoStruct#droppedKeys}, which accepts their empty values.
 */
public final class EnterpriseKeys {
    private static final Map<String, String> FEATURES = Map.of(
            "localserviceports", "named service ports in the service mesh require",
            "destinationport", "destination port routing requires",
            "ai", "AI services require");

    private EnterpriseKeys() {}

    /** Returns why a key is rejected, or null for any other key. Accepts any letter case, and snake case. */
    public static @Nullable String reason(String key) {
        String feature = FEATURES.get(key.replace("_", "").toLowerCase(Locale.ROOT));
        return feature == null ? null : feature + " Consul Enterprise";
    }

    /** Returns whether a value is what a client sends for a field that it has not set. */
    static boolean isEmpty(@Nullable Object value) {
        return value == null || value.equals("") || value.equals(List.of()) || value.equals(Map.of());
    }
}
