package dev.praetor.base.hcl;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Parses HCL into key-value items. Not thread-safe. */
final class HclParser {

    private final HclScanner scanner;
    private final TokenReader tokens;
    private final boolean tolerant;
    private boolean checking;

    /** Whether a key had no assignment or block, which Consul never tolerates. */
    private boolean valueMissing;

    /** @param tolerant whether to drop an item that lacks its value, as Consul does, instead of rejecting the input */
    HclParser(byte[] text, boolean tolerant) {
        this.tolerant = tolerant;
        scanner = new HclScanner(text);
        tokens = new TokenReader(scanner);
    }

    /**
     * Parses the input.
     *
     * @throws HclException for the last lexical error, or else the first syntax error
     */
    List<Node.Item> parse() throws HclException {
        List<Node.Item> items = null;
        HclException syntaxError = null;
        try {
            items = items(false);
        } catch (HclException e) {
            syntaxError = e;
        }
        Input.LexicalError error = scanner.error();
        if (error != null) {
            throw HclException.at(error.position(), error.message());
        }
        if (items == null) {
            throw syntaxError == null ? new HclException("nothing read") : syntaxError;
        }
        return items;
    }

    /** Like {@link #parse}, but keeps no tree, which can be sixty times as large as the text. */
    void check() throws HclException {
        checking = true;
        parse();
    }

    private <T> void keep(List<T> nodes, T node) {
        if (!checking) {
            nodes.add(node);
        }
    }

    /** Parses items up to the end of the input or the closing brace. */
    private List<Node.Item> items(boolean inBraces) throws HclException {
        List<Node.Item> items = new ArrayList<>();
        while (true) {
            if (inBraces) {
                TokenKind kind = tokens.next().kind();
                tokens.pushBack();
                if (kind == TokenKind.RBRACE) {
                    return items;
                }
            }
            Node.Item item = inBraces && tolerant ? itemOrStrayBrace() : item();
            if (item == null) {
                return items;
            }
            keep(items, item);
            if (tokens.next().kind() != TokenKind.COMMA) {
                tokens.pushBack();
            }
        }
    }

    /** Consul ignores an item whose value is cut short by a closing brace, if a second brace then closes the block. */
    private Node.@Nullable Item itemOrStrayBrace() throws HclException {
        try {
            return item();
        } catch (HclException error) {
            if (tokens.current().kind() == TokenKind.RBRACE && !valueMissing) {
                return null;
            }
            throw error;
        }
    }

    /** Parses an item, or returns {@code null} at the end of the input. */
    private Node.@Nullable Item item() throws HclException {
        List<Token> keys = new ArrayList<>();
        Token token = tokens.next();
        while (token.kind() == TokenKind.IDENT || token.kind() == TokenKind.STRING) {
            keys.add(token);
            token = tokens.next();
            if (keys.size() > TokenReader.MAX_DEPTH) {
                throw HclException.overLimit(
                        token.position(), "more than " + TokenReader.MAX_DEPTH + " consecutive keys");
            }
        }
        Node value = switch (token.kind()) {
            case ASSIGN -> assignment(keys, token);
            case LBRACE -> block(keys, token);
            case EOF -> {
                if (keys.isEmpty()) {
                    yield null;
                }
                throw noValue(keys, token);
            }
            case RBRACE -> {
                if (keys.isEmpty()) {
                    throw noKey(token);
                }
                throw noValue(keys, token);
            }
            default -> throw noKey(token);
        };
        if (value == null) {
            return null;
        }
        // Consul looks ahead for a trailing comment here, which affects the lexical error that it reports.
        tokens.next();
        tokens.pushBack();
        return new Node.Item(keys, value);
    }

    private static HclException noKey(Token token) {
        return HclException.at(token.position(), "expected: IDENT | STRING | ASSIGN | LBRACE got: " + token.kind());
    }

    private HclException noValue(List<Token> keys, Token token) {
        valueMissing = true;
        String keyText = keys.stream().map(Token::text).collect(Collectors.joining(" "));
        return HclException.at(
                token.position(), "key '" + keyText + "' expected start of object ('{') or assignment ('=')");
    }

    private @Nullable Node assignment(List<Token> keys, Token sign) throws HclException {
        if (keys.size() > 1) {
            throw HclException.at(sign.position(), "nested object expected: LBRACE got: ASSIGN");
        }
        if (keys.isEmpty()) {
            throw HclException.at(sign.position(), "no object keys found!");
        }
        Token token = tokens.next();
        if (tolerant && token.kind() == TokenKind.EOF) {
            return null;
        }
        return switch (token.kind()) {
            case NUMBER, FLOAT, BOOL, STRING, HEREDOC -> new Node.Literal(token);
            case LBRACE -> braces(token);
            case LBRACK -> list(token);
            case EOF ->
                throw HclException.at(
                        token.position(),
                        "no value for the key " + keys.getFirst().text());
            default -> throw HclException.at(token.position(), "Unknown token: " + token);
        };
    }

    private Node block(List<Token> keys, Token brace) throws HclException {
        if (keys.isEmpty()) {
            throw HclException.at(brace.position(), "expected: IDENT | STRING got: LBRACE");
        }
        return braces(brace);
    }

    private Node braces(Token open) throws HclException {
        tokens.enter();
        List<Node.Item> items = items(true);
        Token close = tokens.next();
        if (close.kind() != TokenKind.RBRACE) {
            throw HclException.at(close.position(), "object expected closing RBRACE got: " + close.kind());
        }
        tokens.leave();
        return new Node.Braces(open.position(), items);
    }

    /** As in Consul, a nested list needs no comma after it. */
    private Node list(Token open) throws HclException {
        tokens.enter();
        List<Node> elements = new ArrayList<>();
        boolean needsComma = false;
        while (true) {
            Token token = tokens.next();
            if (needsComma && token.kind() != TokenKind.COMMA && token.kind() != TokenKind.RBRACK) {
                throw HclException.at(
                        token.position(), "error parsing list, expected comma or list end, got: " + token.kind());
            }
            switch (token.kind()) {
                case NUMBER, FLOAT, BOOL, STRING, HEREDOC -> {
                    keep(elements, new Node.Literal(token));
                    needsComma = true;
                }
                case COMMA -> needsComma = false;
                case LBRACE -> {
                    keep(elements, element(token, "object"));
                    needsComma = true;
                }
                case LBRACK -> keep(elements, element(token, "list"));
                case RBRACK -> {
                    tokens.leave();
                    return new Node.ListNode(open.position(), elements);
                }
                default ->
                    throw HclException.at(token.position(), "unexpected token while parsing list: " + token.kind());
            }
        }
    }

    private Node element(Token open, String kind) throws HclException {
        try {
            return kind.equals("object") ? braces(open) : list(open);
        } catch (HclException e) {
            throw e.within(open.position(), "error while trying to parse " + kind + " within list: ");
        }
    }
}
