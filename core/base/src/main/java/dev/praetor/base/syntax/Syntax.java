package dev.praetor.base.syntax;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.go.GoUtf8;
import dev.praetor.base.text.TextDecoder;
import dev.praetor.base.text.TextPosition;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The formats that are checked. {@link Formats} selects one for a name. Pure and thread-safe. */
public enum Syntax {
    JSON("JSON"),
    /** JSON with comments and trailing commas. */
    JSONC("JSONC"),
    YAML("YAML"),
    PROPERTIES("properties"),
    HCL("HCL"),
    TOML("TOML"),
    XML("XML"),
    /** Anything without a merge conflict. */
    TEXT("text"),
    /** Anything. */
    NONE("value");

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
            case "jsonc" -> JSONC;
            case "yml", "yaml" -> YAML;
            case "properties" -> PROPERTIES;
            case "hcl" -> HCL;
            case "toml" -> TOML;
            case "xml" -> XML;
            default -> null;
        };
    }

    /** The format's name in patterns and in the HTTP API. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Lists the {@linkplain #id names} of all formats, for a message. */
    public static String names() {
        return Arrays.stream(values()).map(Syntax::id).collect(Collectors.joining(", "));
    }

    /**
     * Returns the format with this {@linkplain #id name}.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static Syntax named(String id) {
        for (Syntax syntax : values()) {
            if (syntax.id().equalsIgnoreCase(id)) {
                return syntax;
            }
        }
        throw new IllegalArgumentException("unknown format " + GoQuote.quote(id) + "; use one of " + names());
    }

    /**
     * Returns a value's first error, or {@code null}. Time and memory are linear in its size, which is still too much
     * for an event loop.
     */
    public @Nullable SyntaxError check(byte[] value) {
        byte[] bytes = isUtf16(value) ? value : TextDecoder.withoutMark(value);
        SyntaxError error = this == TEXT || this == NONE ? null : parse(bytes);
        // These two can take conflict markers for content. In the others, markers that parse are quoted text.
        boolean mayConflict = error != null || this == TEXT || this == PROPERTIES;
        SyntaxError conflict = mayConflict ? ConflictMarkers.check(this, bytes) : null;
        return conflict == null ? error : conflict;
    }

    private @Nullable SyntaxError parse(byte[] bytes) {
        SyntaxError encoding = checkEncoding(bytes);
        if (encoding != null) {
            return this == XML ? XmlSyntax.check(bytes) : encoding;
        }
        String text = new String(bytes, StandardCharsets.UTF_8);
        if (text.isBlank()) {
            return this == JSON || this == JSONC || this == XML
                    ? new SyntaxError(this, 1, 1, "the text is empty")
                    : null;
        }
        return switch (this) {
            case JSON, JSONC -> JsonSyntax.check(this, text);
            case YAML -> YamlSyntax.check(text);
            case PROPERTIES -> PropertiesSyntax.check(bytes);
            case HCL -> HclSyntax.check(bytes);
            case TOML -> TomlSyntax.check(text);
            // XML allows neither NUL nor ESC, but UTF-32 and ISO-2022 have these bytes and can pass for UTF-8.
            case XML ->
                text.indexOf(0) >= 0 || text.indexOf(0x1b) >= 0 ? XmlSyntax.check(bytes) : XmlSyntax.check(text);
            case TEXT, NONE -> null;
        };
    }

    private @Nullable SyntaxError checkEncoding(byte[] bytes) {
        if (isUtf16(bytes)) {
            // Spring reads such a file from disk, but its KV clients decode every value as UTF-8.
            return new SyntaxError(this, 1, 1, "the text is UTF-16; save it as UTF-8");
        }
        int invalid = GoUtf8.firstInvalid(bytes, 0, bytes.length);
        return invalid < bytes.length
                ? new SyntaxError(this, TextPosition.of(bytes, invalid), "the text is not UTF-8; save it as UTF-8")
                : null;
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
}
