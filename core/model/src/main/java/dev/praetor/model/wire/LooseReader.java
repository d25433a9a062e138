package dev.praetor.model.wire;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoFloat;
import dev.praetor.base.go.GoNumbers;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.text.Excerpt;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decodes a parsed JSON or HCL tree with the weak typing and error messages that Consul uses for config entries.
 * Numbers and booleans convert to and from strings. A value and a single-element list are interchangeable, because HCL
 * cannot distinguish them. Keys may use any case or snake_case. Not thread-safe.
 */
public final class LooseReader implements JsonReader {

    /** How many errors, and how many unknown keys, are reported. The rest is dropped to bound memory. */
    private static final int MAX_REPORTED = 100;

    private final Set<String> unsupported;
    private final List<String> errors = new ArrayList<>();
    private final List<String> unknownKeys = new ArrayList<>();
    private final Deque<Frame> frames = new ArrayDeque<>();

    /** The next value for the codec. */
    private @Nullable Object next;

    /** Its path, for error messages. */
    private String path = "";

    /** An object that is being read. */
    private record Frame(
            JsonFields fields, Iterator<? extends Map.Entry<?, ?>> entries, String path, List<String> unknownKeys) {}

    private LooseReader(@Nullable Object value, Set<String> unsupported) {
        this.next = value;
        this.unsupported = unsupported;
    }

    /**
     * Decodes a tree.
     *
     * @param value a tree of strings, numbers, booleans, lists and maps
     * @throws JsonException listing the type mismatches
     */
    public static <T> LooseValue<T> read(@Nullable Object value, Codec<T> codec) {
        return read(value, codec, Set.of());
    }

    /**
     * Like {@link #read(Object, Codec)}.
     *
     * @param unsupported keys that match no field, but count as unknown only if their value is not null or empty
     */
    public static <T> LooseValue<T> read(@Nullable Object value, Codec<T> codec, Set<String> unsupported) {
        LooseReader in = new LooseReader(value, unsupported);
        T read = in.value(codec.zero(), codec);
        if (!in.errors.isEmpty()) {
            Collections.sort(in.errors);
            throw new JsonException(in.errors.size() + " error(s) decoding:\n\n* " + String.join("\n* ", in.errors));
        }
        return new LooseValue<>(read, List.copyOf(in.unknownKeys));
    }

    private void recordError(String message) {
        report(errors, message);
    }

    private static void report(List<String> reported, String text) {
        if (reported.size() < MAX_REPORTED) {
            reported.add(Excerpt.of(text, 4096));
        }
    }

    @Override
    public void note(String message) {
        recordError("error decoding '" + path + "': " + message);
    }

    @Override
    public boolean beginObject(JsonFields fields) {
        Object value = single();
        if (!(value instanceof Map<?, ?> map)) {
            recordError("'" + path + "' expected a map, got '" + kind(value) + "'");
            return false;
        }
        frames.push(new Frame(fields, new TreeMap<>(map).entrySet().iterator(), path, new ArrayList<>()));
        return true;
    }

    @Override
    public int nextField() {
        Frame frame = frames.element();
        while (frame.entries.hasNext()) {
            Map.Entry<?, ?> entry = frame.entries.next();
            String key = (String) entry.getKey();
            JsonFields.Field found = frame.fields.findIgnoreCase(key);
            if (found == null) {
                found = frame.fields.findIgnoreCase(key.replace("_", ""));
            }
            if (found == null) {
                if (!unsupported.contains(key) || !EnterpriseKeys.isEmpty(entry.getValue())) {
                    report(frame.unknownKeys, childPath(frame.path, Excerpt.of(key)));
                }
            } else if (found.index() != JsonFields.DROPPED) {
                path = childPath(frame.path, frame.fields.name(found.index()));
                next = entry.getValue();
                return found.index();
            }
        }
        frame.unknownKeys.forEach(key -> report(unknownKeys, key));
        frames.pop();
        return -1;
    }

    private static String childPath(String path, String key) {
        return path.isEmpty() ? key : path + "." + key;
    }

    /** Returns the next value, unwrapping a single-element list. */
    private @Nullable Object single() {
        return next instanceof List<?> list && list.size() == 1 ? list.getFirst() : next;
    }

    @Override
    public String string(String current, String goType) {
        Object value = single();
        return switch (value) {
            case null -> current;
            case String text -> text;
            case Boolean flag -> flag ? "1" : "0";
            case Double number -> GoFloat.json(number);
            case Number number -> number.toString();
            default -> {
                wrongType("string");
                yield current;
            }
        };
    }

    @Override
    public Bytes rawString(Bytes current, String goType) {
        return Bytes.of(string(current.toString(), goType));
    }

    @Override
    public @Nullable Bytes bytes(@Nullable Bytes current, String goType) {
        return next == null ? null : Bytes.of(string("", goType));
    }

    @Override
    public boolean bool(boolean current, String goType) {
        Object value = single();
        return switch (value) {
            case null -> current;
            case Boolean flag -> flag;
            case Number number -> number.doubleValue() != 0;
            case String text when text.isEmpty() -> false;
            case String text -> {
                try {
                    yield GoNumbers.parseBool(text);
                } catch (GoParseException malformed) {
                    yield unparsable("bool", malformed, current);
                }
            }
            default -> {
                wrongType("bool");
                yield current;
            }
        };
    }

    private <T> T unparsable(String goType, GoParseException malformed, T current) {
        recordError("cannot parse '" + path + "' as " + goType + ": " + malformed.getMessage());
        return current;
    }

    @Override
    public int int32(int current, String goType) {
        long value = int64(current, "int");
        if (value != (int) value) {
            recordError("cannot parse '" + path + "', " + value + " overflows int");
            return current;
        }
        return (int) value;
    }

    @Override
    public long int64(long current, String goType) {
        Object value = single();
        return switch (value) {
            case null -> current;
            case Boolean flag -> flag ? 1 : 0;
            case Number number -> number.longValue();
            case String text when text.isEmpty() -> 0;
            case String text -> {
                try {
                    yield GoNumbers.parseIntAnyBase(text, Long.SIZE);
                } catch (GoParseException malformed) {
                    yield unparsable("int", malformed, current);
                }
            }
            default -> {
                wrongType(goType);
                yield current;
            }
        };
    }

    @Override
    public long uint64(long current, String goType) {
        long value = int64(current, "uint");
        if (value < 0 && current >= 0) {
            recordError("cannot parse '" + path + "', " + value + " overflows uint");
            return current;
        }
        return value;
    }

    @Override
    public double float64(double current, String goType) {
        Object value = single();
        return switch (value) {
            case null -> current;
            case Boolean flag -> flag ? 1 : 0;
            case Number number -> number.doubleValue();
            case String text when text.isEmpty() -> 0;
            case String text -> {
                try {
                    yield GoNumbers.parseFloat(text);
                } catch (GoParseException malformed) {
                    yield unparsable("float", malformed, current);
                }
            }
            default -> {
                wrongType("float64");
                yield current;
            }
        };
    }

    @Override
    public Duration duration(Duration current, String goType) {
        if (single() instanceof String text) {
            try {
                return GoDuration.parse(text);
            } catch (GoParseException malformed) {
                note(String.valueOf(malformed.getMessage()));
                return current;
            }
        }
        return Duration.ofNanos(int64(current.toNanos(), "time.Duration"));
    }

    @Override
    public Duration durationOrSeconds(Duration current, String goType) {
        return duration(current, goType);
    }

    @Override
    public Instant time(Instant current, String goType) {
        if (single() instanceof String text) {
            try {
                return GoTime.parse(text);
            } catch (JsonException malformed) {
                note(String.valueOf(malformed.getMessage()));
                return current;
            }
        }
        wrongType("time.Time");
        return current;
    }

    @Override
    public <T extends @Nullable Object> @Nullable List<T> list(
            @Nullable List<T> current, Codec<T> codec, String goType) {
        if (next == null) {
            return null;
        }
        boolean emptyMap = next instanceof Map<?, ?> map && map.isEmpty();
        List<?> items = next instanceof List<?> list ? list : emptyMap ? List.of() : List.of(next);
        String parentPath = path;
        List<T> values = new ArrayList<>();
        for (Object each : items) {
            path = parentPath + "[" + values.size() + "]";
            next = each;
            values.add(value(codec.zero(), codec));
        }
        return Collections.unmodifiableList(values);
    }

    @Override
    public <T extends @Nullable Object> @Nullable Map<String, T> map(
            @Nullable Map<String, T> current, Codec<T> codec, String goType) {
        if (next == null) {
            return null;
        }
        List<?> parts = next instanceof List<?> list ? list : List.of(next);
        String parentPath = path;
        SortedStringMap.Collector<T> values = new SortedStringMap.Collector<>();
        for (Object part : parts) {
            if (!(part instanceof Map<?, ?> map)) {
                recordError("'" + parentPath + "' expected a map, got '" + kind(next) + "'");
                return current;
            }
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                path = parentPath + "[" + Excerpt.of((String) entry.getKey()) + "]";
                next = entry.getValue();
                values.put((String) entry.getKey(), value(codec.zero(), codec));
            }
        }
        return values.finish();
    }

    /** Reads a free-form value. If it is a single-element list, all nested single-element lists are unwrapped too. */
    @Override
    public @Nullable Object any() {
        return next instanceof List<?> list && list.size() == 1
                ? unwrapSingletons(list.getFirst())
                : immutableCopy(next);
    }

    private static @Nullable Object unwrapSingletons(@Nullable Object value) {
        return switch (value) {
            case List<?> list when list.size() == 1 -> unwrapSingletons(list.getFirst());
            case List<?> list ->
                list.stream().map(LooseReader::unwrapSingletons).toList();
            case Map<?, ?> map -> {
                SortedStringMap.Collector<@Nullable Object> values = new SortedStringMap.Collector<>();
                map.forEach((key, each) -> values.put((String) key, unwrapSingletons(each)));
                yield values.finish();
            }
            case null, default -> value;
        };
    }

    private static @Nullable Object immutableCopy(@Nullable Object value) {
        return switch (value) {
            case List<?> list -> {
                List<@Nullable Object> values = new ArrayList<>();
                list.forEach(each -> values.add(immutableCopy(each)));
                yield Collections.unmodifiableList(values);
            }
            case Map<?, ?> map -> {
                SortedStringMap.Collector<@Nullable Object> values = new SortedStringMap.Collector<>();
                map.forEach((key, each) -> values.put((String) key, immutableCopy(each)));
                yield values.finish();
            }
            case null, default -> value;
        };
    }

    @Override
    public boolean isNull() {
        return next == null;
    }

    @Override
    public void skip() {
        next = null;
    }

    @Override
    public void wrongType(String goType) {
        Object value = single();
        String type = switch (value) {
            case List<?> list -> "[]interface {}";
            case Map<?, ?> map -> "map[string]interface {}";
            case null, default -> kind(value);
        };
        recordError("'" + path + "' expected type '" + goType + "', got unconvertible type '" + type + "', value: '"
                + goFormat(value) + "'");
    }

    /** As Go's {@code %v} prints a value. */
    private static String goFormat(@Nullable Object value) {
        return switch (value) {
            case null -> "<nil>";
            case List<?> list -> {
                List<String> parts = list.stream().map(LooseReader::goFormat).toList();
                yield "[" + String.join(" ", parts) + "]";
            }
            case Map<?, ?> map -> {
                List<String> parts = new ArrayList<>();
                new TreeMap<>(map).forEach((key, each) -> parts.add(key + ":" + goFormat(each)));
                yield "map[" + String.join(" ", parts) + "]";
            }
            case Double number -> GoFloat.general(number);
            default -> value.toString();
        };
    }

    /** The kind of a value in Go. */
    private static String kind(@Nullable Object value) {
        return switch (value) {
            case null -> "invalid";
            case List<?> list -> "slice";
            case Map<?, ?> map -> "map";
            case Boolean flag -> "bool";
            case Double number -> "float64";
            case Number number -> "int";
            default -> value.getClass().getSimpleName().toLowerCase(Locale.ROOT);
        };
    }
}
