package dev.praetor.base.syntax;

/** Turns JSON with comments and trailing commas into input for the strict parser, with the same positions. Pure. */
final class JsonComments {

    private JsonComments() {}

    /** Replaces both with spaces. An unclosed comment stays, so that the parser rejects it. */
    static String blank(String text) {
        StringBuilder plain = new StringBuilder(text.length());
        int comma = -1;
        char previous = '[';
        int at = 0;
        while (at < text.length()) {
            int end = commentEnd(text, at);
            if (end < 0) {
                return plain.append(text, at, text.length()).toString();
            }
            char next = text.charAt(at);
            if (end > at) {
                text.substring(at, end).codePoints().forEach(each -> plain.append(each == '\n' ? '\n' : ' '));
            } else {
                if (comma >= 0 && (next == ']' || next == '}')) {
                    plain.setCharAt(comma, ' ');
                }
                if (next > ' ') {
                    comma = next == ',' && previous != '[' && previous != '{' ? plain.length() : -1;
                    previous = next;
                }
                end = next == '"' ? stringEnd(text, at) : at + 1;
                plain.append(text, at, end);
            }
            at = end;
        }
        return plain.toString();
    }

    /** Returns {@code at} if no comment starts there, and -1 if it is not closed. */
    private static int commentEnd(String text, int at) {
        if (text.startsWith("//", at)) {
            int end = text.indexOf('\n', at);
            return end < 0 ? text.length() : end;
        }
        if (text.startsWith("/*", at)) {
            int end = text.indexOf("*/", at + 2);
            return end < 0 ? -1 : end + 2;
        }
        return at;
    }

    private static int stringEnd(String text, int start) {
        int at = start + 1;
        while (at < text.length() && text.charAt(at) != '"') {
            at += text.charAt(at) == '\\' ? 2 : 1;
        }
        return Math.min(at + 1, text.length());
    }
}
