package dev.praetor.server.fuzz;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.Codec;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Changes one field of a request, at any depth, or some of its encoded bytes. It uses reflection, so new fields are
 * covered automatically.
 */
final class Mutator {

    private static final List<String> STRINGS = List.of(
            "",
            "",
            "web",
            "WEB",
            "db",
            "n1",
            "N1",
            "n2",
            "*",
            "default",
            "dc1",
            "dc2",
            "consul",
            "serfHealth",
            "set",
            "cas",
            "delete",
            "lock",
            "create",
            "upsert",
            "critical",
            "http",
            "allow",
            "connect-proxy",
            "mesh-gateway",
            "session",
            "10s",
            "-1s",
            "2562047h",
            "a/b",
            "/",
            " ",
            "\0",
            "\1\0",
            "\u0130",
            "\u212a",
            "\ud83d\ude00",
            "${",
            "${name.full}",
            "${1/0}",
            "(",
            "(?i)\u1c80",
            "(a*)".repeat(2_000),
            "x".repeat(5_000),
            Generators.id(1),
            Generators.id(2),
            "00000000-0000-0000-0000-000000000001",
            "00000000-0000-0000-0000-000000000002",
            "praetor/removal/");
    private static final List<Long> NUMBERS =
            List.of(0L, 1L, 2L, 100L, -1L, 65_536L, (long) Integer.MAX_VALUE, Long.MAX_VALUE, Long.MIN_VALUE);
    private static final List<Double> DECIMALS =
            List.of(0.0, -0.0, 1.5, 50.0, 100.0, -1.0, 1e300, Double.NaN, Double.POSITIVE_INFINITY);
    private static final List<Instant> TIMES = Arrays.stream(
                    new long[] {-62_135_596_800L, -1, 0, 1_900_000_000, 253_402_300_800L, 1L << 50})
            .mapToObj(Instant::ofEpochSecond)
            .toList();

    private final Random random;

    Mutator(Random random) {
        this.random = random;
    }

    private <T> T any(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    byte[] mutateBytes(byte[] encoded) {
        byte[] changed = encoded.clone();
        int offset = random.nextInt(changed.length);
        changed[offset] = (byte) (random.nextBoolean() ? random.nextInt() : changed[offset] ^ (1 << random.nextInt(8)));
        return changed;
    }

    /**
     * Returns a copy with one component changed. A copy that its constructor rejects cannot be decoded either, so the
     * original is returned.
     */
    @SuppressWarnings("unchecked") // the copy has the class of the original
    <R extends Record> R mutate(R record) {
        RecordComponent[] components = record.getClass().getRecordComponents();
        if (components.length == 0) {
            return record;
        }
        try {
            Object[] values = new Object[components.length];
            List<Integer> candidates = new ArrayList<>();
            for (int position = 0; position < values.length; position++) {
                values[position] = components[position].getAccessor().invoke(record);
                boolean nested = values[position] instanceof Record || values[position] instanceof List<?>;
                boolean token = components[position].getName().equals("writeRequest");
                candidates.addAll(Collections.nCopies(nested && !token ? 5 : 1, position));
            }
            int chosen = any(candidates);
            boolean nullable = components[chosen].getAnnotatedType().isAnnotationPresent(Nullable.class);
            values[chosen] = nullable && random.nextInt(12) == 0
                    ? null
                    : mutate(values[chosen], components[chosen].getGenericType());
            return (R) construct(record.getClass(), values);
        } catch (ReflectiveOperationException rejected) {
            return record;
        }
    }

    private @Nullable Object mutate(@Nullable Object value, Type type) throws ReflectiveOperationException {
        if (value instanceof Record record) {
            return mutate(record);
        }
        if (value instanceof List<?> list && !list.isEmpty()) {
            List<Object> changed = new ArrayList<>(list);
            int offset = random.nextInt(list.size());
            switch (random.nextInt(8)) {
                case 0 -> changed.remove(offset);
                case 1 -> changed.add(list.get(offset));
                case 2 -> changed.add(create(argument(type, 0)));
                default -> changed.set(offset, mutate(list.get(offset), argument(type, 0)));
            }
            return changed;
        }
        return create(type);
    }

    private static Type argument(Type type, int position) {
        return ((ParameterizedType) type).getActualTypeArguments()[position];
    }

    private Object create(Type type) throws ReflectiveOperationException {
        if (type instanceof ParameterizedType generic) {
            if (generic.getRawType() == List.class) {
                return random.nextInt(4) == 0 ? List.of() : List.of(create(argument(type, 0)));
            }
            return random.nextInt(4) == 0
                    ? Map.of()
                    : new TreeMap<>(Map.of(create(argument(type, 0)), create(argument(type, 1))));
        }
        Class<?> raw = (Class<?>) type;
        return switch (raw.getSimpleName()) {
            case "String" -> any(STRINGS);
            case "Bytes" -> Bytes.of(any(STRINGS));
            case "boolean", "Boolean" -> random.nextBoolean();
            case "int", "Integer" -> any(NUMBERS).intValue();
            case "long", "Long" -> any(NUMBERS);
            case "double", "Double" -> any(DECIMALS);
            case "float" -> any(DECIMALS).floatValue();
            case "Duration" -> Duration.ofNanos(any(NUMBERS));
            case "Instant" -> any(TIMES);
            case "Object" -> arbitraryValue();
            case "ConfigEntry" -> new Generators(random).configEntry();
            default -> createRecord(raw);
        };
    }

    private Object arbitraryValue() {
        Object value = any(List.of(any(STRINGS), any(NUMBERS), any(DECIMALS), true, List.of()));
        for (int depth = any(List.of(0, 0, 1, 2, 490, 1_015 + random.nextInt(10))); depth > 0; depth--) {
            value = depth % 2 == 0 ? List.of(value) : Map.of("k", value);
        }
        return value;
    }

    /** Creates a record with zero values in most components. */
    private Object createRecord(Class<?> type) throws ReflectiveOperationException {
        Codec<?> codec = (Codec<?>)
                Class.forName(type.getName() + "Codec").getField("INSTANCE").get(null);
        Record record = (Record) codec.zero();
        for (int count = random.nextInt(4); count > 0; count--) {
            record = mutate(record);
        }
        return record;
    }

    private static Object construct(Class<?> type, Object[] values) throws ReflectiveOperationException {
        Class<?>[] types = Arrays.stream(type.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        return type.getDeclaredConstructor(types).newInstance(values);
    }
}
