package dev.praetor.base.syntax;

import dev.praetor.base.go.GoUtf8;
import dev.praetor.base.text.TextDecoder;
import dev.praetor.base.text.TextPosition;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The formats that are checked, chosen by a key's extension. Pure and thread-safe. */
public enum Syntax {
    JSON("JSON"),
    YAML("YAML"),
    PROPERTIES("properties"),
    HCL("HCL");

    /** Such as {@code DEBUG} or {@code application/json}. */
    private static final Pattern WORD = Pattern.compile("[\\w./+-]++\\s*+");

    private final String label;

    Syntax(String label) {
        this.label = label;
    }

    /** The format's name in messages. */
    public String label() {
        return label;
    }

    /** Returns the format of a key or file name, ignoring case, or {@code null} if its extension is not known. */
    public static @Nullable Syntax of(String key) {
        int dot = key.lastIndexOf('.');
        if (dot < 0) {
            return null;
        }
        return switch (key.substring(dot + 1).toLowerCase(Locale.ROOT)) {
            case "json" -> JSON;
            case "yml", "yaml" -> YAML;
            case "properties" -> PROPERTIES;
            case "hcl" -> HCL;
            default -> null;
        };
    }

    /**
     * Checks a key's value. Time and memory are linear in its size, which is still too much for an event loop.
     *
     * @return {@code null} if the value is valid or empty, or the key has no known extension
     */
    public static @Nullable SyntaxError check(String key, byte[] value) {
        Syntax syntax = of(key);
        if (syntax == null) {
            return null;
        }
        if (isUtf16(value)) {
            // Spring reads such a file from disk, but its KV clients decode every value as UTF-8.
            return new SyntaxError(syntax, 1, 1, "the text is UTF-16; save it as UTF-8");
        }
        byte[] bytes = TextDecoder.withoutMark(value);
        int invalid = GoUtf8.firstInvalid(bytes, 0, bytes.length);
        if (invalid < bytes.length) {
            return new SyntaxError(syntax, TextPosition.of(bytes, invalid), "the text is not UTF-8; save it as UTF-8");
        }
        String text = new String(bytes, StandardCharsets.UTF_8);
        if (text.isBlank() || isSingleProperty(key, text)) {
            return null;
        }
        return switch (syntax) {
            case JSON -> JsonSyntax.check(bytes);
            case YAML -> YamlSyntax.check(text);
            case PROPERTIES -> PropertiesSyntax.check(bytes);
            case HCL -> HclSyntax.check(bytes);
        };
    }

    /** Recognizes a byte order mark, or else two ASCII characters. */
    private static boolean isUtf16(byte[] value) {
        if (value.length < 2) {
            return false;
        }
        int first = (value[0] & 0xff) << 8 | value[1] & 0xff;
        if (first == 0xfffe || first == 0xfeff) {
            return true;
        }
        return value.length >= 4
                && ((value[0] > 0 && value[1] == 0 && value[2] > 0 && value[3] == 0)
                        || (value[0] == 0 && value[1] > 0 && value[2] == 0 && value[3] > 0));
    }

    /**
     * Returns whether the key is a dotted property name that only happens to end like a file, as {@code
     * logging.level.org.json} does. Accepting a word under any name would let {@code undefined} into {@code flags.json}.
     */
    private static boolean isSingleProperty(String key, String text) {
        int firstDot = key.indexOf('.', key.lastIndexOf('/') + 1);
        return firstDot < key.lastIndexOf('.') && WORD.matcher(text).matches();
    }
}
