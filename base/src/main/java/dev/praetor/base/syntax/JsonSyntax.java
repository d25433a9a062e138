package dev.praetor.base.syntax;

import dev.praetor.base.json.JsonTree;
import dev.praetor.base.text.TextProblem;
import org.jspecify.annotations.Nullable;

/** Checks strict JSON, without comments or trailing commas, because not every reader accepts those. Pure. */
final class JsonSyntax {

    private JsonSyntax() {}

    static @Nullable SyntaxError check(byte[] text) {
        TextProblem problem = JsonTree.check(text);
        return problem == null ? null : new SyntaxError(Syntax.JSON, problem.position(), reason(problem.detail()));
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
