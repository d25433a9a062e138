package dev.praetor.agent.config;

import dev.praetor.agent.config.key.SnapshotKeys;
import java.util.List;
import java.util.Map;

/**
 * Decodes the {@code snapshot_agent} block of one source so that a later file or flag cannot drop its recipients. A
 * free-form block turns a list of one key into a string and repeated blocks into a list, and {@link Merge} would
 * replace either. Pure.
 */
final class SnapshotAgentSource {

    private SnapshotAgentSource() {}

    static Map<String, Object> normalize(Map<?, ?> fields) {
        Map<String, Object> root = FreeFormValues.map(fields);
        root.replaceAll((name, value) -> name.equalsIgnoreCase("snapshot") ? snapshot(value) : value);
        return root;
    }

    private static Object snapshot(Object value) {
        String recipients = SnapshotKeys.RECIPIENTS.name();
        Map<String, Object> merged = Map.of();
        for (Object block : asList(value)) {
            if (!(block instanceof Map<?, ?>)) {
                return value;
            }
            for (Map.Entry<String, Object> field : Settings.mapOf(block).entrySet()) {
                merged = Merge.of(
                        merged,
                        field.getKey().equalsIgnoreCase(recipients)
                                ? Map.of(recipients, asList(field.getValue()))
                                : Map.of(field.getKey(), field.getValue()));
            }
        }
        return merged;
    }

    private static List<?> asList(Object value) {
        return value instanceof List<?> list ? list : List.of(value);
    }
}
