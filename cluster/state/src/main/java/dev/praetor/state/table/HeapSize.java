package dev.praetor.state.table;

import dev.praetor.base.Bytes;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the heap bytes of immutable records, collections and strings, with compressed references. Shared objects
 * count once per reference, because loading a snapshot separates them. The estimate must never decide the outcome of a
 * log entry.
 */
public final class HeapSize {

    /** A radix tree's leaf and its share of the inner nodes, without the key's bytes. */
    public static final int TREE_ENTRY = 88;

    private static final int HEADER = 12;
    private static final int ARRAY_HEADER = 16;
    private static final int REFERENCE = 4;
    private static final int SMALL_OBJECT = 24;
    private static final int LIST = 48;
    private static final int MAP = 96;
    private static final int MAP_ENTRY = 48;

    private static final ClassValue<Layout> LAYOUTS = new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
            long bytes = HEADER;
            List<Field> references = new ArrayList<>();
            for (Field field : type.getDeclaredFields()) {
                if (Modifier.isStatic(field.getModifiers())) {
                    continue;
                }
                bytes += field.getType() == long.class || field.getType() == double.class ? Long.BYTES : REFERENCE;
                if (!field.getType().isPrimitive()) {
                    field.setAccessible(true);
                    references.add(field);
                }
            }
            return new Layout(align(bytes), references.toArray(Field[]::new));
        }
    };

    /** A value that tracks its own size, because its fields do not show it or are too large to walk for every change. */
    public interface Tracked {
        long heapBytes();
    }

    /** An array, because a list would allocate an iterator for every record. */
    private record Layout(long bytes, Field[] references) {}

    private HeapSize() {}

    public static long of(@Nullable Object value) {
        return switch (value) {
            case null -> 0;
            case String text -> text.isEmpty() ? 0 : SMALL_OBJECT + array(storedLength(text));
            case Bytes bytes -> SMALL_OBJECT + array(bytes.length());
            case Tracked tracked -> tracked.heapBytes();
            case Record record -> without(record, List.of());
            case Collection<?> items -> LIST + array((long) REFERENCE * items.size()) + ofAll(items);
            case Map<?, ?> map -> ofMap(map);
            case byte[] bytes -> array(bytes.length);
            case double[] numbers -> array((long) Double.BYTES * numbers.length);
            case Duration duration when duration.isZero() -> 0;
            case Enum<?> _, Boolean _ -> 0;
            default -> SMALL_OBJECT;
        };
    }

    /** Returns the size of a record without the fields that refer to one of the given objects. */
    public static long without(Record record, List<?> shared) {
        Layout layout = LAYOUTS.get(record.getClass());
        long bytes = layout.bytes();
        for (Field field : layout.references()) {
            Object value = read(field, record);
            bytes += isAmong(value, shared) ? 0 : of(value);
        }
        return bytes;
    }

    @SuppressWarnings("ReferenceEquality") // an equal object takes memory of its own
    private static boolean isAmong(@Nullable Object value, List<?> objects) {
        for (int position = 0; position < objects.size(); position++) {
            if (objects.get(position) == value) {
                return true;
            }
        }
        return false;
    }

    /** Returns {@code of(after) - of(before)} without walking the parts that both share. */
    @SuppressWarnings("ReferenceEquality") // equals would walk them
    public static long growth(@Nullable Object before, @Nullable Object after) {
        if (before == after) {
            return 0;
        }
        long growth = 0;
        if (before instanceof Record
                && !(before instanceof Tracked)
                && after != null
                && before.getClass() == after.getClass()) {
            for (Field field : LAYOUTS.get(before.getClass()).references()) {
                growth += growth(read(field, before), read(field, after));
            }
            return growth;
        }
        if (before instanceof List<?> old && after instanceof List<?> current) {
            if (old.size() != current.size()) {
                return growthOfResized(old, current);
            }
            Iterator<?> replacements = current.iterator();
            for (Object item : old) {
                growth += growth(item, replacements.next());
            }
            return growth;
        }
        return of(after) - of(before);
    }

    /** Skips the items that are equal at the start and at the end, which leaves only an insertion or a removal. */
    private static long growthOfResized(List<?> before, List<?> after) {
        int common = Math.min(before.size(), after.size());
        int start = equalItems(before, after, common);
        int end = equalItems(before.reversed(), after.reversed(), common - start);
        return array((long) REFERENCE * after.size())
                - array((long) REFERENCE * before.size())
                + ofAll(after.subList(start, after.size() - end))
                - ofAll(before.subList(start, before.size() - end));
    }

    private static int equalItems(List<?> left, List<?> right, int limit) {
        Iterator<?> lefts = left.iterator();
        Iterator<?> rights = right.iterator();
        int count = 0;
        while (count < limit && Objects.equals(lefts.next(), rights.next())) {
            count++;
        }
        return count;
    }

    private static long ofMap(Map<?, ?> map) {
        long[] bytes = {MAP};
        // An iterator would leave a cached view object in every stored map.
        map.forEach((key, value) -> bytes[0] += MAP_ENTRY + of(key) + of(value));
        return bytes[0];
    }

    private static long ofAll(Collection<?> items) {
        long bytes = 0;
        for (Object item : items) {
            bytes += of(item);
        }
        return bytes;
    }

    private static @Nullable Object read(Field field, Object record) {
        try {
            return field.get(record);
        } catch (IllegalAccessException e) {
            throw new LinkageError("cannot read " + field, e);
        }
    }

    /** One character outside Latin-1 makes every character take two bytes. */
    private static long storedLength(String text) {
        for (int position = 0; position < text.length(); position++) {
            if (text.charAt(position) > 0xff) {
                return 2L * text.length();
            }
        }
        return text.length();
    }

    private static long array(long bytes) {
        return align(ARRAY_HEADER + bytes);
    }

    private static long align(long bytes) {
        return (bytes + 7) & -8;
    }
}
