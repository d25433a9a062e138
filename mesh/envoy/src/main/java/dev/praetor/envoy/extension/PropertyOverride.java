package dev.praetor.envoy.extension;

import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.resource.ResourceKey;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Field;
import dev.praetor.envoy.type.Message;
import dev.praetor.envoy.type.MessageType;
import dev.praetor.envoy.type.TypeTable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * {@code builtin/property-override}: sets or removes one field of resources.
 *
 * @param services the upstreams to patch; none for all
 * @param path the fields from the resource to the value
 * @param value null to remove the field
 */
record PropertyOverride(
        ResourceType type,
        Direction direction,
        List<String> services,
        List<String> path,
        @Nullable Object value) implements Patch {
    private static final String DURATION = "google.protobuf.Duration";
    private static final int MAX_DEPTH = 32;

    static Extension parse(Arguments arguments) {
        List<Patch> patches = arguments.objects("Patches").stream()
                .<Patch>map(PropertyOverride::patch)
                .toList();
        if (patches.isEmpty()) {
            throw arguments.invalid("Patches", "at least one patch is required");
        }
        return new Extension(patches, List.of());
    }

    private static PropertyOverride patch(Arguments patch) {
        Arguments filter = patch.object("ResourceFilter");
        ResourceType type =
                switch (filter.choice("ResourceType", "", "cluster", "cluster-load-assignment", "route", "listener")) {
                    case "cluster" -> ResourceType.CLUSTER;
                    case "cluster-load-assignment" -> ResourceType.ENDPOINTS;
                    case "route" -> ResourceType.ROUTE;
                    default -> ResourceType.LISTENER;
                };
        Direction direction = Direction.read(filter, "TrafficDirection", "");
        List<String> services = filter.objects("Services").stream()
                .map(service -> service.required("Name"))
                .toList();
        if (!services.isEmpty() && direction == Direction.INBOUND) {
            throw filter.invalid("Services", "allowed only with the TrafficDirection outbound");
        }
        if (patch.choice("Op", "", "add", "remove").equals("add") != patch.has("Value")) {
            throw patch.invalid("Value", "required for the Op add, and not allowed for remove");
        }
        List<String> path =
                List.of(patch.required("Path").replaceFirst("^/", "").split("/", -1));
        if (path.size() > MAX_DEPTH) {
            throw patch.invalid("Path", "a path is limited to " + MAX_DEPTH + " fields");
        }
        PropertyOverride override = new PropertyOverride(type, direction, services, path, patch.get("Value"));
        override.apply(Message.EMPTY).encode(type.messageType()); // reports a wrong path or value
        return override;
    }

    @Override
    public boolean appliesTo(ResourceKey key, Direction side) {
        return key.type() == type
                && side == direction
                && (services.isEmpty() || services.stream().anyMatch(service -> belongsTo(key.name(), service)));
    }

    private static boolean belongsTo(String resource, String service) {
        return Backends.isClusterOf(resource, service) || resource.split("[:?]", 2)[0].equals(service);
    }

    @Override
    public Message apply(Message resource) {
        return set(TypeTable.message(type.messageType()), resource, path);
    }

    private Message set(MessageType parentType, Message parent, List<String> rest) {
        Field field = parentType.field(rest.getFirst());
        if (field == null) {
            throw invalidPath(
                    parentType.name() + " has no field " + GoQuote.quote(rest.getFirst()) + "; its fields are "
                            + parentType.fields().stream().map(Field::name).toList());
        }
        Object child = child(field, parent.get(field.name()), rest.subList(1, rest.size()));
        Message result = parent;
        for (Field sibling : parentType.fields()) {
            if (child != null && !field.oneof().isEmpty() && sibling.oneof().equals(field.oneof())) {
                result = result.with(sibling.name(), null);
            }
        }
        return result.with(field.name(), child);
    }

    /** Returns the new value of a field on the path. */
    private @Nullable Object child(Field field, @Nullable Object current, List<String> rest) {
        if (field.typeName().equals(DURATION)) {
            return duration(current, rest);
        }
        boolean wellKnown = field.typeName().startsWith("google.protobuf.");
        if (rest.isEmpty() || (wellKnown && field.typeName().endsWith("Value") && rest.equals(List.of("value")))) {
            boolean hclBlock = field.kind() == Field.Kind.MESSAGE && !field.repeated();
            return hclBlock && value instanceof List<?> list && list.size() == 1 ? list.getFirst() : value;
        }
        if (field.kind() != Field.Kind.MESSAGE || field.repeated() || field.mapKey() != null || wellKnown) {
            throw invalidPath("the field " + field.name() + " can only be replaced as a whole");
        }
        Message patched = set(
                TypeTable.message(field.typeName()),
                current instanceof Message message ? message : Message.EMPTY,
                rest);
        return current == null && value == null ? null : patched;
    }

    /** A duration is written as text, or through its protobuf fields {@code seconds} and {@code nanos}. */
    private @Nullable Object duration(@Nullable Object current, List<String> rest) {
        if (rest.isEmpty() && !(value instanceof Map)) {
            return value;
        }
        if (!List.of("", "seconds", "nanos").contains(String.join("/", rest))) {
            throw invalidPath("a duration has only the fields seconds and nanos");
        }
        Duration before = !rest.isEmpty() && current instanceof Duration duration ? duration : Duration.ZERO;
        Arguments parts = new Arguments(
                "Value", rest.isEmpty() ? value : Map.of(rest.getFirst(), Objects.requireNonNullElse(value, 0)));
        long seconds = Objects.requireNonNullElse(parts.number("seconds"), before.getSeconds());
        long nanos = Objects.requireNonNullElse(parts.number("nanos"), (long) before.getNano());
        if (seconds < 0 || nanos < 0 || nanos > 999_999_999) {
            throw parts.invalid("nanos", "a duration cannot be negative, and nanos must be below one second");
        }
        return current == null && value == null ? null : Duration.ofSeconds(seconds, nanos);
    }

    private UnavailableException invalidPath(String problem) {
        return UnavailableException.failed(
                "invalid Path " + GoQuote.quote("/" + String.join("/", path)) + ": " + problem);
    }
}
