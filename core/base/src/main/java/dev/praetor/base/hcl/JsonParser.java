package dev.praetor.base.hcl;

import java.util.ArrayList;
import java.util.List;

/**
 * Parses JSON in an HCL file. As in Consul, it allows a trailing comma in objects, ignores commas in lists and flattens
 * a list that is the only element of another. Unlike Consul, which drops the input after a missing comma or an extra
 * brace, it rejects such input. Not thread-safe.
 */
final class JsonParser {

    private final JsonScanner scanner;
    private final TokenReader tokens;
    private boolean checking;

    JsonParser(byte[] text) {
        scanner = new JsonScanner(text);
        tokens = new TokenReader(scanner);
    }

    /**
     * Parses the input, which starts with a brace.
     *
     * @throws HclException for the last lexical error, or else the first syntax error
     */
    List<Node.Item> parse() throws HclException {
        List<Node.Item> items = null;
        HclException syntaxError = null;
        try {
            items = braces(tokens.next()).items();
            if (scanner.error() == null) {
                requireEnd();
            }
        } catch (HclException e) {
            syntaxError = e;
        }
        Input.LexicalError error = scanner.error();
        if (error != null) {
            throw HclException.inJson(error);
        }
        if (syntaxError != null || items == null) {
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

    /** Allows extra braces and commas after the object. Anything else would be silently lost. */
    private void requireEnd() throws HclException {
        Token token = tokens.next();
        while (token.kind() == TokenKind.RBRACE || token.kind() == TokenKind.COMMA) {
            token = tokens.next();
        }
        if (token.kind() != TokenKind.EOF) {
            throw syntaxErrorAt("unexpected closing brace before " + token.text(), token);
        }
    }

    private static HclException syntaxErrorAt(String message, Token token) {
        return HclException.withPositionSuffix(message, token.position());
    }

    private Node.Braces braces(Token open) throws HclException {
        tokens.enter();
        List<Node.Item> items = new ArrayList<>();
        Token token = tokens.next();
        while (token.kind() != TokenKind.RBRACE) {
            List<Token> keys = keys(token, open);
            keep(items, new Node.Item(keys, value(open)));
            token = tokens.next();
            if (token.kind() == TokenKind.COMMA) {
                token = tokens.next();
            } else if (token.kind() == TokenKind.EOF) {
                throw notClosed(open);
            } else if (token.kind() != TokenKind.RBRACE) {
                throw syntaxErrorAt("a comma is missing before " + token.text(), token);
            }
        }
        tokens.leave();
        return new Node.Braces(open.position(), items);
    }

    private static HclException notClosed(Token open) {
        return syntaxErrorAt("a closing brace is missing for the object that begins", open);
    }

    /** Keys up to their colon. */
    private List<Token> keys(Token first, Token open) throws HclException {
        List<Token> keys = new ArrayList<>();
        Token token = first;
        while (token.kind() == TokenKind.STRING) {
            keys.add(token);
            if (keys.size() > TokenReader.MAX_DEPTH) {
                throw syntaxErrorAt("more than " + TokenReader.MAX_DEPTH + " consecutive keys", token);
            }
            token = tokens.next();
        }
        if (token.kind() == TokenKind.EOF) {
            throw notClosed(open);
        }
        if (token.kind() != TokenKind.COLON || keys.isEmpty()) {
            throw syntaxErrorAt("expected: STRING got: " + token.kind(), token);
        }
        return keys;
    }

    private Node value(Token object) throws HclException {
        Token token = tokens.next();
        return switch (token.kind()) {
            case NUMBER, FLOAT, BOOL, NULL, STRING -> new Node.Literal(token);
            case LBRACE -> braces(token);
            case LBRACK -> list(token);
            case EOF -> throw notClosed(object);
            default -> throw syntaxErrorAt("Expected object value, got unknown token: " + token, token);
        };
    }

    private Node list(Token open) throws HclException {
        List<Node> elements = new ArrayList<>();
        int inner = 0;
        while (true) {
            Token token = tokens.next();
            switch (token.kind()) {
                case NUMBER, FLOAT, BOOL, STRING -> keep(elements, new Node.Literal(token));
                case LBRACE -> keep(elements, braces(token));
                case LBRACK -> inner++;
                case COMMA -> {}
                case RBRACK -> {
                    closeEnclosingLists(inner);
                    return new Node.ListNode(open.position(), elements);
                }
                default -> throw syntaxErrorAt("unexpected token while parsing list: " + token.kind(), token);
            }
        }
    }

    /** Reads the closing brackets of the lists that enclose a finished one. */
    private void closeEnclosingLists(int lists) throws HclException {
        for (int open = lists; open > 0; open--) {
            Token token = tokens.next();
            if (token.kind() != TokenKind.RBRACK) {
                throw syntaxErrorAt("a list in a list must be its only element, got: " + token.kind(), token);
            }
        }
    }
}
