package dev.praetor.agent.config.template;

import dev.praetor.agent.config.template.Token.Kind;
import java.util.ArrayList;
import java.util.List;

/** Tokenizes a {@code text/template} template. Each instance is used once. */
final class Lexer {

    private static final String OPEN = "{{";
    private static final String CLOSE = "}}";
    private static final String WHITESPACE = " \t\r\n";

    private final String template;
    private final List<Token> tokens = new ArrayList<>();
    private int offset;

    private Lexer(String template) {
        this.template = template;
    }

    /** All tokens, the last one of kind {@link Kind#END}. */
    static List<Token> read(String template) throws TemplateException {
        Lexer lexer = new Lexer(template);
        lexer.run();
        return lexer.tokens;
    }

    private void run() throws TemplateException {
        boolean trimmed = false;
        while (true) {
            int open = template.indexOf(OPEN, offset);
            String text = template.substring(offset, open < 0 ? template.length() : open);
            text = trimmed ? text.stripLeading() : text;
            boolean trims = open >= 0 && template.startsWith("-", open + 2) && isWhitespace(open + 3);
            text = trims ? text.stripTrailing() : text;
            if (!text.isEmpty()) {
                add(Kind.TEXT, text, offset, false);
            }
            if (open < 0) {
                add(Kind.END, "", template.length(), false);
                return;
            }
            offset = open + (trims ? 3 : 2);
            trimmed = template.startsWith("/*", trims ? skipWhitespace(offset) : offset) ? comment() : action(open);
        }
    }

    /** Skips a comment and returns whether to trim the whitespace after it. */
    private boolean comment() throws TemplateException {
        int end = template.indexOf("*/", offset);
        if (end < 0) {
            throw TemplateErrors.syntax(template, offset, "unclosed comment");
        }
        offset = end + 2;
        boolean trims = closesTrimmed();
        if (!trims && !template.startsWith(CLOSE, offset)) {
            throw TemplateErrors.syntax(template, offset, "comment ends before closing delimiter");
        }
        offset = template.indexOf(CLOSE, offset) + 2;
        return trims;
    }

    /** Reads an action and returns whether to trim the whitespace after it. */
    private boolean action(int open) throws TemplateException {
        add(Kind.OPEN, OPEN, open, false);
        while (true) {
            if (closesTrimmed()) {
                offset = template.indexOf(CLOSE, offset) + 2;
                add(Kind.CLOSE, CLOSE, offset - 2, false);
                return true;
            }
            int start = skipWhitespace(offset);
            boolean spaceBefore = start > offset;
            offset = start;
            if (template.startsWith(CLOSE, offset)) {
                add(Kind.CLOSE, CLOSE, offset, spaceBefore);
                offset += 2;
                return false;
            }
            if (offset >= template.length()) {
                throw TemplateErrors.syntax(template, open, "unclosed action");
            }
            token(spaceBefore);
        }
    }

    private void token(boolean spaceBefore) throws TemplateException {
        char first = template.charAt(offset);
        if (first == '"' || first == '`') {
            add(Kind.QUOTED, quoted(first), spaceBefore);
        } else if (first == '$') {
            add(Kind.VARIABLE, "$" + word(offset + 1), spaceBefore);
        } else if (first == '.' && !isDigit(offset + 1)) {
            String name = word(offset + 1);
            add(name.isEmpty() ? Kind.SIGN : Kind.FIELD, "." + name, spaceBefore);
        } else if (first == '.' || first == '+' || first == '-' || isDigit(offset)) {
            add(Kind.NUMBER, first + word(offset + 1), spaceBefore);
        } else if (template.startsWith(":=", offset)) {
            add(Kind.SIGN, ":=", spaceBefore);
        } else if ("|()=,".indexOf(first) >= 0) {
            add(Kind.SIGN, String.valueOf(first), spaceBefore);
        } else {
            String word = word(offset);
            if (word.isEmpty()) {
                throw TemplateErrors.syntax(template, offset, "unexpected \"" + first + "\" in operand");
            }
            add(Kind.WORD, word, spaceBefore);
        }
    }

    private String quoted(char quote) throws TemplateException {
        int end = offset + 1;
        while (end < template.length() && template.charAt(end) != quote) {
            boolean escape = quote == '"' && template.charAt(end) == '\\';
            if (quote == '"' && template.charAt(end) == '\n') {
                break;
            }
            end += escape ? 2 : 1;
        }
        if (end >= template.length() || template.charAt(end) != quote) {
            throw TemplateErrors.syntax(
                    template, offset, quote == '"' ? "unterminated quoted string" : "unterminated raw quoted string");
        }
        return template.substring(offset, end + 1);
    }

    private String word(int from) {
        int end = from;
        while (end < template.length()
                && (Character.isLetterOrDigit(template.charAt(end)) || template.charAt(end) == '_')) {
            end++;
        }
        return template.substring(from, end);
    }

    private void add(Kind kind, String text, boolean spaceBefore) {
        add(kind, text, offset, spaceBefore);
        offset += text.length();
    }

    private void add(Kind kind, String text, int position, boolean spaceBefore) {
        tokens.add(new Token(kind, text, position, spaceBefore));
    }

    /** Returns whether a trim marker and closing braces follow. */
    private boolean closesTrimmed() {
        return isWhitespace(offset) && template.startsWith("-" + CLOSE, skipWhitespace(offset));
    }

    private int skipWhitespace(int from) {
        int end = from;
        while (isWhitespace(end)) {
            end++;
        }
        return end;
    }

    private boolean isWhitespace(int index) {
        return index < template.length() && WHITESPACE.indexOf(template.charAt(index)) >= 0;
    }

    private boolean isDigit(int index) {
        return index < template.length() && template.charAt(index) >= '0' && template.charAt(index) <= '9';
    }
}
