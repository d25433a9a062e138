package dev.praetor.grpc.catalog;

import dev.praetor.grpc.proto.MessageReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Decodes the maps that {@link ProtoStructWriter} writes. Whole numbers are converted back to integers. */
final class ProtoStructReader {

    /** Above this, a double cannot represent every integer. */
    private static final double LARGEST_EXACT = 1L << 53;

    /** The maximum nesting depth. */
    private static final int MAX_DEPTH = 100;

    private ProtoStructReader() {}

    static Map<String, Object> struct(MessageReader in) {
        return struct(in, 0);
    }

    private static Map<String, Object> struct(MessageReader in, int depth) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        while (in.next() != 0) {
            MessageReader entry = in.message();
            String key = "";
            Object value = null;
            for (int field = entry.next(); field != 0; field = entry.next()) {
                if (field == 1) {
                    key = entry.text();
                } else {
                    value = value(entry.message(), depth + 1);
                }
            }
            values.put(key, value);
        }
        @SuppressWarnings("NullAway") // Like JSON objects, these maps can hold nulls.
        Map<String, Object> free = values;
        return free;
    }

    private static @Nullable Object value(MessageReader in, int depth) {
        if (depth > MAX_DEPTH) {
            throw in.refused("values are nested too deeply");
        }
        return switch (in.next()) {
            case 2 -> number(in.decimal());
            case 3 -> in.text();
            case 4 -> in.flag();
            case 5 -> struct(in.message(), depth);
            case 6 -> list(in.message(), depth);
            default -> null;
        };
    }

    private static Object number(double value) {
        boolean whole = value == Math.rint(value) && Math.abs(value) < LARGEST_EXACT;
        return whole ? (Object) (long) value : (Object) value;
    }

    private static List<@Nullable Object> list(MessageReader in, int depth) {
        List<@Nullable Object> values = new ArrayList<>();
        while (in.next() != 0) {
            values.add(value(in.message(), depth + 1));
        }
        return values;
    }
}
