package dev.praetor.agent.http;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeInfo;
import dev.praetor.model.catalog.NodeInfoBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.JsonWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Encodes the lists in catalog and health responses, where neither the list nor its tags are ever null. */
public final class JsonLists {
    private JsonLists() {}

    /** Encodes a list as JSON, treating {@code null} as empty. */
    public static <T> byte[] encode(@Nullable List<T> values, Codec<T> codec) {
        return JsonWriter.encode(out -> write(out, values, codec));
    }

    /** Encodes a list as JSON after applying {@code change} to each value, treating {@code null} as empty. */
    public static <T> byte[] encode(@Nullable List<T> values, Codec<T> codec, UnaryOperator<T> change) {
        return JsonWriter.encode(out -> write(out, values, codec, change));
    }

    /** Writes a list, treating {@code null} as empty. */
    public static <T> void write(JsonWriter out, @Nullable List<T> values, Codec<T> codec) {
        write(out, values, codec, value -> value);
    }

    /** Writes a list after applying {@code change} to each value, treating {@code null} as empty. */
    public static <T> void write(JsonWriter out, @Nullable List<T> values, Codec<T> codec, UnaryOperator<T> change) {
        out.beginArray();
        if (values != null) {
            for (T value : values) {
                out.value(change.apply(value), codec);
            }
        }
        out.endArray();
    }

    public static HealthCheck withTags(HealthCheck check) {
        return check.serviceTags() != null
                ? check
                : HealthCheckBuilder.from(check).serviceTags(List.of()).build();
    }

    public static @Nullable NodeService withTags(@Nullable NodeService service) {
        if (service == null || service.tags() != null) {
            return service;
        }
        return NodeServiceBuilder.from(service).tags(List.of()).build();
    }

    /** Replaces the null lists that Consul's servers send for a node without services or checks. */
    public static NodeInfo withEmptyLists(NodeInfo node) {
        return NodeInfoBuilder.from(node)
                .services(Objects.requireNonNullElse(node.services(), List.of()))
                .checks(Objects.requireNonNullElse(node.checks(), List.of()))
                .build();
    }

    /** Replaces the null lists of an instance with empty ones. */
    public static CheckServiceNode withEmptyDefaults(CheckServiceNode instance) {
        List<HealthCheck> checks = Objects.requireNonNullElse(instance.checks(), List.of());
        List<HealthCheck> completed = new ArrayList<>(checks.size());
        for (HealthCheck check : checks) {
            completed.add(withTags(check));
        }
        return new CheckServiceNode(instance.node(), withTags(instance.service()), completed);
    }
}
