package dev.praetor.agent.config.template;

import dev.praetor.agent.config.template.Token.Kind;
import java.util.ArrayList;
import java.util.List;

/** Tokenizes a {@code text/template} template. Each instance is used once. */
final class Lexer {

    private static final String OPEN = "{{";
    private static final String CLOSE = "}}";
    private static final String BLANKS = " \t\r\n";

    private final String template;
    private final List<Token> tokens = new ArrayList<>();
    private int at;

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
            int open = template.indexOf(OPEN, at);
            String text = template.substring(at, open < 0 ? template.length() : open);
            text = trimmed ? text.stripLeading() : text;
            boolean trims = open >= 0 && template.startsWith("-", open + 2) && isBlank(open + 3);
            text = trims ? text.stripTrailing() : text;
            if (!text.isEmpty()) {
                add(Kind.TEXT, text, at, false);
            }
            if (open < 0) {
                add(Kind.END, "", template.length(), false);
                return;
            }
            at = open + (trims ? 3 : 2);
            trimmed = template.startsWith("/*", trims ? skipBlanks(at) : at) ? comment() : action(open);
        }
    }

    /** Skips a comment and returns whether to trim the whitespace after it. */
    private boolean comment() throws TemplateException {
        int end = template.indexOf("*/", at);
        if (end < 0) {
            throw TemplateErrors.syntax(template, at, "unclosed comment");
        }
        at = end + 2;
        boolean trims = closesTrimmed();
        if (!trims && !template.startsWith(CLOSE, at)) {
            throw TemplateErrors.syntax(template, at, "comment ends before closing delimiter");
        }
        at = template.indexOf(CLOSE, at) + 2;
        return trims;
    }

    /** Reads an action and returns whether to trim the whitespace after it. */
    private boolean action(int open) throws TemplateException {
        add(Kind.OPEN, OPEN, open, false);
        while (true) {
            if (closesTrimmed()) {
                at = template.indexOf(CLOSE, at) + 2;
                add(Kind.CLOSE, CLOSE, at - 2, false);
                return true;
            }
            int start = skipBlanks(at);
            boolean apart = start > at;
            at = start;
            if (template.startsWith(CLOSE, at)) {
                add(Kind.CLOSE, CLOSE, at, apart);
                at += 2;
                return false;
            }
            if (at >= template.length()) {
                throw TemplateErrors.syntax(template, open, "unclosed action");
            }
            token(apart);
        }
    }

    private void token(boolean apart) throws TemplateException {
        char first = template.charAt(at);
        if (first == '"' || first == '`') {
            add(Kind.QUOTED, quoted(first), apart);
        } else if (first == '$') {
            add(Kind.VARIABLE, "$" + word(at + 1), apart);
        } else if (first == '.' && !isDigit(at + 1)) {
            String name = word(at + 1);
            add(name.isEmpty() ? Kind.SIGN : Kind.FIELD, "." + name, apart);
        } else if (first == '.' || first == '+' || first == '-' || isDigit(at)) {
            add(Kind.NUMBER, first + word(at + 1), apart);
        } else if (template.startsWith(":=", at)) {
            add(Kind.SIGN, ":=", apart);
        } else if ("|()=,".indexOf(first) >= 0) {
            add(Kind.SIGN, String.valueOf(first), apart);
        } else {
            String word = word(at);
            if (word.isEmpty()) {
                throw TemplateErrors.syntax(template, at, "unexpected \"" + first + "\" in operand");
            }
            add(Kind.WORD, word, apart);
        }
    }

    private String quoted(char quote) throws TemplateException {
        int end = at + 1;
        while (end < template.length() && template.charAt(end) != quote) {
            boolean escape = quote == '"' && template.charAt(end) == '\\';
            if (quote == '"' && template.charAt(end) == '\n') {
                break;
            }
            end += escape ? 2 : 1;
        }
        if (end >= template.length() || template.charAt(end) != quote) {
            throw TemplateErrors.syntax(
                    template, at, quote == '"' ? "unterminated quoted string" : "unterminated raw quoted string");
        }
        return template.substring(at, end + 1);
    }

    private String word(int from) {
        int end = from;
        while (end < template.length()
                && (Character.isLetterOrDigit(template.charAt(end)) || template.charAt(end) == '_')) {
            end++;
        }
        return template.substring(from, end);
    }

    private void add(Kind kind, String text, boolean apart) {
        add(kind, text, at, apart);
        at += text.length();
    }

    private void add(Kind kind, String text, int position, boolean apart) {
        tokens.add(new Token(kind, text, position, apart));
    }

    /** Returns whether a trim marker and closing braces follow. */
    private boolean closesTrimmed() {
        return isBlank(at) && template.startsWith("-" + CLOSE, skipBlanks(at));
    }

    private int skipBlanks(int from) {
        int end = from;
        while (isBlank(end)) {
            end++;
        }
        return end;
    }

    private boolean isBlank(int index) {
        return index < template.length() && BLANKS.indexOf(template.charAt(index)) >= 0;
    }

    private boolean isDigit(int index) {
        return index < template.length() && template.charAt(index) >= '0' && template.charAt(index) <= '9';
    }
}
