package dev.praetor.model.config.rule;

import dev.praetor.base.go.GoErrors;
import dev.praetor.base.go.GoQuote;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Helpers shared by the config entry validators. */
final class EntryValidation {

    /** The wildcard service name. */
    static final String ALL = "*";

    private static final int META_PAIRS = 64;
    private static final int META_KEY_BYTES = 128;
    static final int META_VALUE_BYTES = 512;

    private EntryValidation() {}

    /** Maps each element, or returns {@code null} for a null list. */
    static <T> @Nullable List<T> mapEach(@Nullable List<T> values, UnaryOperator<T> change) {
        return values == null ? null : values.stream().map(change).toList();
    }

    static int count(boolean... present) {
        int count = 0;
        for (boolean each : present) {
            count += each ? 1 : 0;
        }
        return count;
    }

    static void require(boolean valid, String message) {
        if (!valid) {
            throw new EntryException(message);
        }
    }

    static void requireNoErrors(List<String> errors) {
        if (!errors.isEmpty()) {
            throw new EntryException(GoErrors.format(errors));
        }
    }

    static List<String> metaErrors(@Nullable Map<String, String> meta) {
        List<String> errors = new ArrayList<>();
        if (meta == null) {
            return errors;
        }
        if (meta.size() > META_PAIRS) {
            errors.add("Meta exceeds maximum element count " + META_PAIRS);
        }
        new TreeMap<>(meta).forEach((key, value) -> {
            if (utf8Length(key) > META_KEY_BYTES) {
                errors.add("Meta key " + GoQuote.quote(key) + " exceeds maximum length " + META_KEY_BYTES);
            }
            if (utf8Length(value) > META_VALUE_BYTES) {
                errors.add("Meta value for key " + GoQuote.quote(key) + " exceeds maximum length " + META_VALUE_BYTES);
            }
        });
        return errors;
    }

    static int utf8Length(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    /** Returns whether a name is a valid DNS name by Go's rules: labels of 1 to 63 characters. */
    static boolean isDomainName(String name) {
        String labels = name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
        if (labels.isEmpty()) {
            return name.equals(".");
        }
        for (String label : labels.split("\\.", -1)) {
            if (label.isEmpty() || utf8Length(label) > 63) {
                return false;
            }
        }
        return utf8Length(labels) <= 253;
    }
}
