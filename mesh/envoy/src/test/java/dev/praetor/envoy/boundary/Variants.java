package dev.praetor.envoy.boundary;

import dev.praetor.base.Bytes;
import dev.praetor.model.config.entry.ConfigEntry;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Generates the copies of a config entry in which one field has a boundary value. It finds the fields by reflection,
 * also those below a field that the entry leaves unset. Free-form values vary by the type that they have in the entry.
 */
final class Variants {

    /**
     * One changed entry.
     *
     * @param field the record and component, such as {@code PassiveHealthCheck.interval}, or a free-form key; empty if a whole record or collection changed
     * @param change the path in the entry and the new value
     */
    record Variant(String field, String change, ConfigEntry entry) {}

    private static final List<String> STRINGS =
            List.of("", "other", " ", "*", "(", ":path", "Host", "a.b:c/d,e;\"\\é😀");

    /** Appended to the current value, so that they also pass checks of its beginning. */
    private static final List<String> SUFFIXES =
            List.of("\n", "\0", "%", "*", ".", ":1", "\\C{2000}", "a".repeat(256), "a".repeat(17_000));

    private static final List<Long> NUMBERS =
            List.of(Long.MIN_VALUE, -1L, 0L, 1L, 101L, 65_536L, (long) Integer.MAX_VALUE, 1L << 32, Long.MAX_VALUE);
    private static final List<Long> NANOSECONDS = List.of(Long.MIN_VALUE, -1L, 0L, 1L, 999_999L, Long.MAX_VALUE);

    /** The valid words of the fields that accept only a few, by the end of the field's name. */
    private static final Map<String, List<String>> WORDS = Map.ofEntries(
            Map.entry("Version", List.of("TLS_AUTO", "TLSv1_0", "TLSv1_2", "TLSv1_3")),
            Map.entry("protocol", List.of("tcp", "http", "http2", "grpc")),
            Map.entry("mode", List.of("transparent", "direct", "local", "remote", "none")),
            Map.entry("Connections", List.of("exact_balance")),
            Map.entry("LoadBalancer.policy", List.of("random", "least_request", "ring_hash", "maglev")),
            Map.entry("HashPolicy.field", List.of("header", "cookie", "query_parameter")),
            Map.entry("match", List.of("exact", "prefix", "suffix", "regex", "present")),
            Map.entry("methods", List.of("CONNECT")),
            Map.entry("action", List.of("allow", "deny")),
            Map.entry("retryOn", List.of("reset")),
            Map.entry("discoveryType", List.of("STATIC", "STRICT_DNS", "LOGICAL_DNS", "EDS", "ORIGINAL_DST")),
            Map.entry("ecdhCurves", List.of("X25519MLKEM768", "X25519", "P-256", "P-384", "P-521")),
            Map.entry(
                    "cipherSuites",
                    List.of("TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA", "TLS_RSA_WITH_AES_256_GCM_SHA384")));

    /** The fields that every kind has. Names vary where other entries refer to them. */
    private static final Set<String> COMMON = Set.of("kind", "name", "meta", "hash", "raftIndex", "status");

    private final Set<String> skipped;
    private final List<Variant> variants = new ArrayList<>();

    /** The paths without indexes. An unset field varies only in the first element of a list. */
    private final Set<String> visited = new HashSet<>();

    private Variants(Set<String> skipped) {
        this.skipped = skipped;
    }

    /** @param skipped the fields that keep their values */
    static List<Variant> of(ConfigEntry entry, Set<String> skipped) {
        Variants generator = new Variants(skipped);
        generator.record(entry.kind() + " " + entry.name(), (Record) entry, ConfigEntry.class::cast);
        return generator.variants;
    }

    /** A position in the entry, and the function that returns the entry with another value there. */
    private record Site(String field, String path, Function<Object, ConfigEntry> set) {

        Site whole() {
            return new Site("", path, set);
        }

        Site inside(String step, Function<Object, Object> wrap) {
            return new Site(field, path + step, wrap.andThen(set));
        }
    }

    private void record(String path, Record record, Function<Object, ConfigEntry> set) {
        RecordComponent[] components = record.getClass().getRecordComponents();
        Object[] values =
                Stream.of(components).map(component -> read(component, record)).toArray();
        for (int i = 0; i < components.length; i++) {
            int position = i;
            String name = components[i].getName();
            Site site = new Site(record.getClass().getSimpleName() + "." + name, path + "." + name, value -> {
                Object[] changed = values.clone();
                changed[position] = value;
                return set.apply(create(record.getClass(), changed));
            });
            boolean first = visited.add(site.path().replaceAll("\\[\\d+]", ""));
            if (!(record instanceof ConfigEntry && COMMON.contains(name))
                    && (first || !Objects.equals(values[i], zero(components[i].getType())))) {
                vary(site, components[i].getGenericType(), values[i]);
            }
        }
    }

    private void vary(Site site, Type type, Object value) {
        if (skipped.contains(site.field())) {
            return;
        }
        Class<?> raw = raw(type);
        if (raw == List.class || value instanceof List) {
            list(site, argument(type, 0), value == null ? List.of() : (List<?>) value);
        } else if (raw == Map.class || value instanceof Map) {
            map(site, argument(type, 1), value == null ? Map.of() : (Map<?, ?>) value);
        } else if (raw.isRecord() && raw != Bytes.class) {
            add(site.whole(), value, empty(raw));
            record(site.path(), (Record) (value == null ? empty(raw) : value), site.set());
        } else {
            scalars(site.field(), raw, value).forEach(scalar -> add(site, value, scalar));
        }
    }

    private void list(Site site, Type element, List<?> values) {
        add(site.whole(), values, List.of());
        List<?> elements =
                values.isEmpty() ? Stream.ofNullable(empty(raw(element))).toList() : values;
        add(
                site.whole(),
                values,
                Collections.nCopies(2, elements).stream().flatMap(List::stream).toList());
        for (int i = 0; i < elements.size(); i++) {
            int position = i;
            Site inside = site.inside("[" + i + "]", value -> {
                List<Object> changed = new ArrayList<>(elements);
                changed.set(position, value);
                return changed;
            });
            vary(inside, element, elements.get(i));
        }
    }

    private void map(Site site, Type member, Map<?, ?> values) {
        boolean freeForm = member == Object.class;
        add(site.whole(), values, Map.of());
        Map<?, ?> members = values.isEmpty() && !freeForm ? Map.of("key", empty(raw(member))) : values;
        members.forEach((key, value) -> {
            Site inside = site.inside("." + key, changed -> with(members, key, changed));
            if (freeForm) {
                vary(new Site(key.toString(), inside.path(), inside.set()), member, value);
            } else {
                vary(inside, member, value);
                vary(site.inside(".<key>", changed -> with(members, changed, value)), String.class, key);
            }
        });
    }

    private static Map<Object, Object> with(Map<?, ?> members, Object key, Object value) {
        Map<Object, Object> changed = new LinkedHashMap<>(members);
        changed.put(key, value);
        return changed;
    }

    private static Stream<?> scalars(String field, Class<?> type, Object value) {
        Object example = value == null ? empty(type) : value;
        return switch (example) {
            case Boolean _ -> Stream.of(true, false);
            case Integer _ ->
                NUMBERS.stream()
                        .map(number -> Math.clamp(number, Integer.MIN_VALUE, Integer.MAX_VALUE))
                        .distinct();
            case Long _ -> NUMBERS.stream();
            case Float _ -> Stream.of(-1f, 0f, 0.001f, 100f, Float.MAX_VALUE);
            case Double _ -> Stream.concat(NUMBERS.stream().map(Long::doubleValue), Stream.of(0.5, 1e15));
            case Duration _ -> NANOSECONDS.stream().map(Duration::ofNanos);
            case Bytes _ -> Stream.of(Bytes.wrap(new byte[] {0, -1}));
            case String text
            when type == Object.class && text.matches("\\d+s") ->
                NANOSECONDS.stream().map(nanos -> nanos + "ns");
            case String text ->
                Stream.of(
                                STRINGS.stream(),
                                SUFFIXES.stream().map(suffix -> (text.isEmpty() ? "/a" : text) + suffix),
                                WORDS.keySet().stream().filter(field::endsWith).flatMap(key -> WORDS.get(key).stream()))
                        .flatMap(Function.identity());
            case null, default -> throw new AssertionError("add boundary values for " + type + " in " + field);
        };
    }

    private void add(Site site, Object current, Object value) {
        if (!Objects.equals(current, value)) {
            String text = String.valueOf(value).replace("\n", "\\n").replace("\0", "\\0");
            String shown = text.length() > 60 ? text.substring(0, 40) + "… (" + text.length() + " characters)" : text;
            variants.add(new Variant(
                    site.field(), site.path() + " = `" + shown + "`", site.set().apply(value)));
        }
    }

    /** Returns the value of a field that an entry omits. Nested records count as optional. */
    private static Object zero(Class<?> type) {
        return type.isPrimitive() || type == String.class || type == Duration.class ? empty(type) : null;
    }

    /** Returns the simplest value that is not null, or null for a collection or free-form value. */
    private static Object empty(Class<?> type) {
        return switch (type.getSimpleName()) {
            case "boolean", "Boolean" -> false;
            case "int", "Integer" -> 0;
            case "long", "Long" -> 0L;
            case "float" -> 0f;
            case "String" -> "";
            case "Duration" -> Duration.ZERO;
            case "Bytes" -> Bytes.wrap(new byte[0]);
            default -> type.isRecord() ? codecZero(type) : null;
        };
    }

    private static Object codecZero(Class<?> type) {
        try {
            return Class.forName(type.getName() + "Codec").getField("ZERO").get(null);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(type + " has no codec", e);
        }
    }

    private static Class<?> raw(Type type) {
        return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    }

    private static Type argument(Type type, int position) {
        return type instanceof ParameterizedType generic ? generic.getActualTypeArguments()[position] : Object.class;
    }

    private static Object read(RecordComponent component, Record record) {
        try {
            return component.getAccessor().invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }

    private static Object create(Class<?> type, Object[] values) {
        try {
            return type.getConstructor(Arrays.stream(type.getRecordComponents())
                            .map(RecordComponent::getType)
                            .toArray(Class<?>[]::new))
                    .newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }
}
