package dev.praetor.mesh.dryrun;

import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.type.Message;
import dev.praetor.envoy.type.Meter;
import dev.praetor.model.config.batch.ResourceChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Describes the difference between two versions of an Envoy resource. */
final class ResourceDiff {

    private static final int MAX_FIELDS = 8;
    private static final String FILTER_CHAINS = "filter_chains";
    private static final String DEFAULT_FILTER_CHAIN = "default_filter_chain";

    private ResourceDiff() {}

    /** Compares two versions, of which at most one is null. */
    static ResourceChange of(ResourceType type, String name, @Nullable Resource before, @Nullable Resource after) {
        String label = type.name().toLowerCase(Locale.ROOT);
        boolean listener = type == ResourceType.LISTENER;
        if (before == null || after == null) {
            return new ResourceChange(label, name, before == null ? "add" : "remove", null, listener && after == null);
        }
        try {
            return new Meter(Meter.LIMIT).run(() -> {
                Message from = before.decode();
                Message to = after.decode();
                List<String> fields = new ArrayList<>();
                collect("", from, to, fields);
                return new ResourceChange(label, name, "update", fields, listener && drains(from, to));
            });
        } catch (MemoryLimitException tooLargeToDecode) {
            return new ResourceChange(label, name, "update", List.of(), listener);
        }
    }

    /**
     * Envoy keeps a listener's connections if the update only adds filter chains. Otherwise it drains those of the
     * changed filter chains, or all of them. Updates of clusters, endpoints and routes leave established connections
     * open.
     */
    private static boolean drains(Message before, Message after) {
        Object fallback = before.get(DEFAULT_FILTER_CHAIN);
        return !withoutFilterChains(before).equals(withoutFilterChains(after))
                || !new HashSet<>(after.messages(FILTER_CHAINS)).containsAll(before.messages(FILTER_CHAINS))
                || (fallback != null && !fallback.equals(after.get(DEFAULT_FILTER_CHAIN)));
    }

    private static Map<String, Object> withoutFilterChains(Message listener) {
        Map<String, Object> fields = new HashMap<>(listener.fields());
        fields.keySet().removeAll(Set.of(FILTER_CHAINS, DEFAULT_FILTER_CHAIN));
        return fields;
    }

    /** Adds the paths of the first fields that differ. Maps count as one field, because their keys are user data. */
    private static void collect(String path, @Nullable Object before, @Nullable Object after, List<String> paths) {
        if (paths.size() == MAX_FIELDS || Objects.equals(before, after)) {
            return;
        }
        if (before instanceof Message from
                && after instanceof Message to
                && from.type().equals(to.type())) {
            Set<String> names = new TreeSet<>(from.fields().keySet());
            names.addAll(to.fields().keySet());
            for (String name : names) {
                collect(
                        path.isEmpty() ? name : path + "." + name,
                        from.fields().get(name),
                        to.fields().get(name),
                        paths);
            }
        } else if (before instanceof List<?> from && after instanceof List<?> to && from.size() == to.size()) {
            for (int i = 0; i < from.size(); i++) {
                collect(path + "[" + i + "]", from.get(i), to.get(i), paths);
            }
        } else {
            paths.add(path);
        }
    }
}
