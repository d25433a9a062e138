package dev.praetor.model.acl.rule;

import dev.praetor.base.go.GoQuote;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Detects a key that is assigned twice in one block, as in {@code acl = "deny" acl = "write"}. HCL allows this, but ACL
 * rules do not. Blocks may repeat. Each instance scans one valid HCL document. Not thread-safe.
 */
final class RepeatedArgument {

    private final String text;
    private final Deque<Set<String>> keys = new ArrayDeque<>();
    private int at;

    private RepeatedArgument(String text) {
        this.text = text;
        keys.push(new HashSet<>());
    }

    /**
     * Returns Consul's error message for the first duplicate, or {@code null} if there is none.
     *
     * @param text valid HCL. JSON input never fails, because the last value wins there.
     */
    static @Nullable String find(String text) {
        return text.stripLeading().startsWith("{") ? null : new RepeatedArgument(text.replace("\r\n", "\n")).find();
    }

    private @Nullable String find() {
        int start = 0;
        int end = 0;
        while (at < text.length()) {
            char character = text.charAt(at);
            if (character == '=') {
                String key = text.substring(start, end);
                if (!keys.element().add(key)) {
                    return "The argument " + GoQuote.quote(key) + " at " + position(start)
                            + " was already set. Each argument can only be defined once";
                }
                at++;
            } else if (character == '{') {
                keys.push(new HashSet<>());
                at++;
            } else if (character == '}') {
                keys.pop();
                at++;
            } else if (character == '#' || character == '/') {
                skipComment();
            } else if (character == '<') {
                skipHeredoc();
            } else if (isPartOfWord(character)) {
                start = at;
                skipWord();
                end = at;
            } else {
                at++;
            }
        }
        return null;
    }

    private static boolean isPartOfWord(char character) {
        return character > ' ' && "={}[],#/<".indexOf(character) < 0;
    }

    /** Skips a key, number or quoted string. */
    private void skipWord() {
        if (text.charAt(at) == '"') {
            skipQuoted();
            return;
        }
        while (at < text.length() && isPartOfWord(text.charAt(at)) && text.charAt(at) != '"') {
            at++;
        }
    }

    /** Quotes inside <code>${ }</code> do not end the string. */
    private void skipQuoted() {
        int braces = 0;
        at++;
        while (braces > 0 || text.charAt(at) != '"') {
            char character = text.charAt(at);
            if (character == '\\') {
                at++;
            } else if (braces == 0 && text.startsWith("${", at)) {
                braces = 1;
                at++;
            } else if (braces > 0) {
                braces += character == '{' ? 1 : character == '}' ? -1 : 0;
            }
            at++;
        }
        at++;
    }

    private void skipComment() {
        if (text.startsWith("/*", at)) {
            at = text.indexOf("*/", at + 2) + 2;
            return;
        }
        while (at < text.length() && text.charAt(at) != '\n' && text.charAt(at) != '\r') {
            at++;
        }
    }

    /**
     * Skips to the end of the closing anchor line. A line shorter than the anchor plus its dash does not close the
     * heredoc.
     */
    private void skipHeredoc() {
        int lineEnd = text.indexOf('\n', at);
        String opening = text.substring(at + 2, lineEnd);
        String anchor = opening.startsWith("-") ? opening.substring(1) : opening;
        int lineStart;
        do {
            lineStart = lineEnd + 1;
            lineEnd = text.indexOf('\n', lineStart);
        } while (lineEnd - lineStart < opening.length() || !isAnchor(lineStart, lineEnd, anchor));
        at = lineEnd;
    }

    /** Returns whether a line holds only the anchor, optionally indented. */
    private boolean isAnchor(int lineStart, int lineEnd, String anchor) {
        int start = lineStart;
        while (start < lineEnd && text.charAt(start) <= ' ') {
            start++;
        }
        int end = lineEnd;
        while (end > start && text.charAt(end - 1) == '\r') {
            end--;
        }
        return end - start == anchor.length() && text.startsWith(anchor, start);
    }

    /** Returns the 1-based line and column. */
    private String position(int index) {
        int line = 1;
        int lineStart = 0;
        for (int before = 0; before < index; before++) {
            if (text.charAt(before) == '\n') {
                line++;
                lineStart = before + 1;
            }
        }
        return line + ":" + (text.codePointCount(lineStart, index) + 1);
    }
}
