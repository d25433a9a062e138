package dev.praetor.client.json;

import java.lang.annotation.Annotation;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maps a record to a JSON object with one field per component. Unknown fields are ignored, so an older application can
 * read values written by a newer one.
 */
final class RecordAdapter<R extends Record> implements JsonAdapter<R> {

    /** The simple names of the annotations that rename a field in Jackson, Gson, Moshi, JSON-B, Fastjson and Spring. */
    private static final Pattern RENAMING =
            Pattern.compile("Json(b?Property|Alias|Setter|Unwrapped)?|SerializedName|JSONField|Name");

    private final Class<R> type;
    private final Constructor<R> constructor;
    /** Filled once, by {@link #resolveComponents}. */
    private final List<Part> parts = new ArrayList<>();

    /** @param mapping the text of the annotations that give the component another name in some library */
    private record Part(String name, Method accessor, JsonAdapter<Object> adapter, String mapping) {
        /** An annotation prints its strings in quotes, whatever its attributes are. */
        boolean hasAlias(String field) {
            return !field.isEmpty() && mapping.contains('"' + field + '"');
        }
    }

    RecordAdapter(Class<R> type) {
        this.type = type;
        Class<?>[] types = Arrays.stream(type.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        try {
            this.constructor = type.getDeclaredConstructor(types);
        } catch (NoSuchMethodException impossible) {
            throw new AssertionError("a record without its constructor: " + type, impossible);
        }
        makeAccessible(constructor);
    }

    /** Looks up the adapters of the components, which may refer back to this record. */
    @SuppressWarnings("unchecked") // Each adapter only receives values of its own component.
    void resolveComponents(JsonAdapters adapters) {
        for (RecordComponent component : type.getRecordComponents()) {
            makeAccessible(component.getAccessor());
            JsonAdapter<Object> adapter = (JsonAdapter<Object>) adapters.find(component.getGenericType());
            parts.add(new Part(component.getName(), component.getAccessor(), adapter, mapping(component)));
        }
    }

    /** Depending on its targets, an annotation ends up on the accessor, the field or the constructor's parameter. */
    private String mapping(RecordComponent component) {
        Stream<Field> field = Arrays.stream(type.getDeclaredFields())
                .filter(each -> each.getName().equals(component.getName()));
        return Stream.<AnnotatedElement>concat(
                        field, Stream.of(component.getAccessor(), constructor.getParameters()[parts.size()]))
                .flatMap(element -> Arrays.stream(element.getAnnotations()))
                .filter(each ->
                        RENAMING.matcher(each.annotationType().getSimpleName()).matches())
                .map(Annotation::toString)
                .collect(Collectors.joining());
    }

    private void makeAccessible(AccessibleObject member) {
        if (!member.trySetAccessible()) {
            throw new IllegalArgumentException(type.getName() + " is not accessible to this library. Add `opens "
                    + type.getPackageName() + " to dev.praetor.client;` to your module-info.java.");
        }
    }

    @Override
    public Object write(R value) {
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        for (Part part : parts) {
            Object component = component(part, value);
            Object tree = component == null ? null : part.adapter.write(component);
            if (tree != null) {
                members.put(part.name, tree);
            }
        }
        return members;
    }

    @Override
    public Update update(R value) {
        Map<String, Update> fields = new LinkedHashMap<>();
        for (Part part : parts) {
            Object component = component(part, value);
            fields.put(part.name, component == null ? Update.REMOVAL : part.adapter.update(component));
        }
        return Update.object(this, fields, true);
    }

    private static @Nullable Object component(Part part, Record value) {
        return call(() -> part.accessor.invoke(value));
    }

    @Override
    public R read(Object tree, String path, @Nullable R defaults) {
        if (!(Composite.opened(tree, path) instanceof Map<?, ?> members)) {
            throw JsonException.mismatch(path, "an object", tree);
        }
        @Nullable Object[] values = new Object[parts.size()];
        for (int i = 0; i < values.length; i++) {
            Part part = parts.get(i);
            Object defaultValue = defaults == null ? part.adapter.absent() : component(part, defaults);
            String field = field(members, part, path);
            Object member = field == null ? null : members.get(field);
            rejectForeignFields(members, part, field, path);
            values[i] = member == null
                    ? defaultValue
                    : part.adapter.read(member, Composite.part(path, part.name), defaultValue);
        }
        try {
            return call(() -> constructor.newInstance(values));
        } catch (RuntimeException rejection) {
            throw new JsonException(
                    (path.isEmpty() ? "" : path + ": ") + type.getSimpleName() + " rejected the value",
                    ": " + rejection.getMessage());
        }
    }

    /**
     * Rejects an unknown field that another library would read into a component. Ignoring it would give the component
     * its default although a value is stored.
     */
    private void rejectForeignFields(Map<?, ?> members, Part part, @Nullable String own, String path) {
        Object adapter = part.adapter;
        for (Object key : own == null || adapter instanceof RecordAdapter ? members.keySet() : Set.of()) {
            String field = String.valueOf(key);
            if (own == null ? isMeantFor(field, part) : addsTo(field, part, members.get(own), path)) {
                throw new JsonException(Composite.part(path, field) + " seems meant for the component " + part.name
                        + " of " + type.getSimpleName() + ", but this client reads neither dotted names nor"
                        + " annotations. Rename the field or the component, or use Key.of with your own mapper");
            }
        }
    }

    private boolean isMeantFor(String field, Part part) {
        if (field.contains(".")
                && (JsonAdapters.isMeantFor(field, part.name, part.adapter)
                        || Names.match(field.replace(".", ""), part.name))) {
            return true;
        }
        return (part.hasAlias(field) || part.mapping.contains("JsonUnwrapped("))
                && parts.stream().noneMatch(other -> Names.match(field, other.name));
    }

    /** Returns whether a field such as {@code pool.size} names a component that the stored {@code pool} lacks. */
    private static boolean addsTo(String field, Part part, @Nullable Object stored, String path) {
        if (!field.contains(".") || !Names.isBelow(field, part.name)) {
            return false;
        }
        String name = field.split("\\.", -1)[1];
        return part.adapter.hasPart(name)
                && !(stored != null
                        && Composite.opened(stored, Composite.part(path, part.name)) instanceof Map<?, ?> nested
                        && nested.keySet().stream().anyMatch(each -> Names.match(String.valueOf(each), name)));
    }

    @Override
    public boolean hasPart(String name) {
        return parts.stream().anyMatch(part -> Names.match(name, part.name) || part.hasAlias(name));
    }

    /** Returns the field that sets a component. A field that names a component exactly sets no other one. */
    private @Nullable String field(Map<?, ?> members, Part part, String path) {
        if (members.containsKey(part.name)) {
            return part.name;
        }
        Set<?> candidates = new LinkedHashSet<>(members.keySet());
        parts.forEach(other -> candidates.remove(other.name));
        return Names.find(candidates, part.name, path);
    }

    @Override
    public void inspect(Object tree, String path, FieldUsage usage) {
        Map<?, ?> members = (Map<?, ?>) Composite.opened(tree, path);
        Set<?> unknown = new LinkedHashSet<>(members.keySet());
        for (Part part : parts) {
            String field = field(members, part, path);
            Object member = field == null ? null : members.get(field);
            unknown.remove(field);
            if (member != null) {
                usage.bound().add(Composite.part(path, part.name));
                part.adapter.inspect(member, Composite.part(path, part.name), usage);
            }
        }
        unknown.forEach(field -> usage.unknown().add(Composite.part(path, String.valueOf(field))));
    }

    private interface Reflective<T extends @Nullable Object> {
        T call() throws ReflectiveOperationException;
    }

    /** Rethrows runtime exceptions from the record's own code unwrapped. */
    private static <T extends @Nullable Object> T call(Reflective<T> call) {
        try {
            return call.call();
        } catch (InvocationTargetException thrown) {
            if (thrown.getCause() instanceof RuntimeException runtimeCause) {
                throw runtimeCause;
            }
            throw new IllegalStateException(thrown.getCause());
        } catch (ReflectiveOperationException impossible) {
            throw new LinkageError(impossible.getMessage(), impossible);
        }
    }
}
