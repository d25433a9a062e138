package dev.praetor.base.hcl;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Detects errors caused by an unquoted string, as in {@code data_dir = /opt/consul}. The parser reports those as a bad
 * comment, number or key, which does not help the user. Pure.
 */
final class UnquotedText {

    private static final String NUMBER =
            "[+-]?(?:0[xX][0-9a-fA-F]+|[0-9]*\\.?[0-9]+(?:[eE][+-]?[0-9]+)?)(?:[\\s,}#]|$)";

    /**
     * Matches a key whose value is not a number or boolean and does not start a string, list, object, heredoc or
     * comment.
     */
    private static final Pattern ASSIGNMENT = Pattern.compile(
            "\\s*[\"\\w.-]+\\s*=\\s*" // key
                    + "(?!" + NUMBER + "|true\\b|false\\b|//|/\\*)" // values without quotes
                    + "(?=[^\\s,}]*\\w)([^\\s\"\\[{<#=,}][^\\s,}]*).*");

    /** Longer lines are ignored. In bytes. */
    private static final int MAX_LINE = 1_000;

    private UnquotedText() {}

    /** Adds advice to use quotes if the error's line has an unquoted string. */
    static HclException explain(HclException error, byte[] text) {
        Matcher assignment = ASSIGNMENT.matcher(line(text, error.line()));
        if (!assignment.matches()) {
            return error;
        }
        return error.withAdvice(
                "; strings need double quotes: \"" + assignment.group(1).replace("'", "") + "\"");
    }

    private static String line(byte[] text, int number) {
        int start = 0;
        for (int line = 1; line < number; line++) {
            while (start < text.length && text[start] != '\n') {
                start++;
            }
            start++;
        }
        int end = start;
        while (end < text.length && text[end] != '\n') {
            end++;
        }
        return number == 0 || start >= text.length || end - start > MAX_LINE
                ? ""
                : new String(text, start, end - start, StandardCharsets.UTF_8);
    }
}
