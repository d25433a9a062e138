package dev.praetor.base.syntax;

import dev.praetor.base.text.TextPosition;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/**
 * Checks JSON with Jackson's parser. Only JSONC may have comments and trailing commas, because not every reader accepts
 * those. Jackson's messages quote the value, so a reason is chosen by the text around the error. Pure.
 */
final class JsonSyntax {

    static final int MAX_DEPTH = 1_000;

    /** A value's size is already limited. Keys are not shared between parsers, which would keep them in memory. */
    private static final JsonFactory STRICT = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_DEPTH)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private static final JsonFactory WITH_COMMENTS = STRICT.rebuild()
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_TRAILING_COMMA)
            .build();

    private final Syntax syntax;
    private final String text;

    private JsonSyntax(Syntax syntax, String text) {
        this.syntax = syntax;
        this.text = text;
    }

    static @Nullable SyntaxError check(Syntax syntax, String text) {
        JsonFactory parsers = syntax == Syntax.JSONC ? WITH_COMMENTS : STRICT;
        try (JsonParser parser = parsers.createParser(ObjectReadContext.empty(), text.toCharArray())) {
            return new JsonSyntax(syntax, text).check(parser);
        }
    }

    private @Nullable SyntaxError check(JsonParser parser) {
        Deque<Set<String>> keys = new ArrayDeque<>();
        try {
            do {
                JsonToken token = parser.nextToken();
                if (token == null) {
                    return error(text.length(), "expected a value");
                } else if (token == JsonToken.START_OBJECT) {
                    keys.push(new HashSet<>());
                } else if (token == JsonToken.END_OBJECT) {
                    keys.pop();
                } else if (token == JsonToken.PROPERTY_NAME && !keys.element().add(parser.currentName())) {
                    return error(offset(parser.currentTokenLocation()), "this key is already set in the same object");
                }
            } while (!parser.streamReadContext().inRoot());
            return parser.nextToken() == null
                    ? null
                    : error(offset(parser.currentTokenLocation()), "expected the end of the text");
        } catch (StreamConstraintsException tooDeep) {
            return error(offset(parser.currentLocation()) - 1, "nested more than " + MAX_DEPTH + " levels deep");
        } catch (JacksonException invalid) {
            int at = offset(invalid.getLocation() == null ? parser.currentLocation() : invalid.getLocation());
            return error(at, reason(at, parser.streamReadContext()));
        }
    }

    private int offset(TokenStreamLocation location) {
        return Math.clamp(location.getCharOffset(), 0, text.length());
    }

    private SyntaxError error(int at, String reason) {
        byte[] before = text.substring(0, at).getBytes(StandardCharsets.UTF_8);
        return new SyntaxError(syntax, TextPosition.of(before, before.length), reason);
    }

    private String reason(int at, TokenStreamContext context) {
        if (at == text.length()) {
            return "the text ends before a string, comment, array or object is closed";
        } else if (text.charAt(at) < ' ') {
            return "a string is not closed, or contains a control character";
        } else if (syntax == Syntax.JSON && (text.startsWith("//", at) || text.startsWith("/*", at))) {
            return "JSON has no comments; remove them, or select the format jsonc";
        }
        String before = text.substring(0, at).stripTrailing();
        char previous = before.isEmpty() ? '[' : before.charAt(before.length() - 1);
        if (previous == '{' || (previous == ',' && context.inObject())) {
            return "expected a key in double quotes";
        } else if (previous == '[' || previous == ':' || previous == ',') {
            return "expected a value; strings need double quotes";
        }
        return "unexpected text; check the commas, quotes, numbers and escape sequences";
    }
}
