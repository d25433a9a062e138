package dev.praetor.base.syntax;

import dev.praetor.base.json.JsonTree;
import dev.praetor.base.text.TextPosition;
import dev.praetor.base.text.TextProblem;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Checks JSON. Only JSONC may have comments and trailing commas, because not every reader accepts those. Pure. */
final class JsonSyntax {

    private JsonSyntax() {}

    static @Nullable SyntaxError check(Syntax syntax, String text) {
        String strict = syntax == Syntax.JSONC ? JsonComments.blank(text) : text;
        TextProblem problem = JsonTree.check(strict.getBytes(StandardCharsets.UTF_8));
        if (problem == null) {
            return null;
        }
        String ofComment = syntax == Syntax.JSONC
                ? "a comment is not closed"
                : "JSON has no comments; remove them, or select the format jsonc";
        return new SyntaxError(
                syntax,
                problem.position(),
                isComment(strict, problem.position()) ? ofComment : reason(problem.detail()));
    }

    private static boolean isComment(String text, TextPosition position) {
        int lineStart = 0;
        for (int line = 1; line < position.line(); line++) {
            lineStart = text.indexOf('\n', lineStart) + 1;
        }
        int at = text.offsetByCodePoints(lineStart, position.column() - 1);
        return text.startsWith("//", at) || text.startsWith("/*", at);
    }

    private static String reason(String detail) {
        return switch (detail) {
            case JsonTree.REPEATED_KEY -> "this key is already set in the same object";
            case JsonTree.TOO_DEEP -> "nested more than " + JsonTree.MAX_DEPTH + " levels deep";
            case JsonTree.UNEXPECTED_END -> "the text ends before a string, array or object is closed";
            case "looking for beginning of object key string" -> "expected a key in double quotes";
            case "after object key" -> "expected ':'";
            case "after object key:value pair" -> "expected ',' or '}'";
            case "after array element" -> "expected ',' or ']'";
            case "after top-level value" -> "expected the end of the text";
            case "in string literal" -> "a string is not closed, or contains a control character";
            case "in string escape code", "in \\u hexadecimal character escape" -> "invalid escape sequence";
            default ->
                detail.endsWith("numeric literal") ? "invalid number" : "expected a value; strings need double quotes";
        };
    }
}
