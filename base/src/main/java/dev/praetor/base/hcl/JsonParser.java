package dev.praetor.base.hcl;

import java.util.ArrayList;
import java.util.List;

/**
 * Reads a JSON text in an HCL file. Less strict than JSON, as in Consul: a comma may stand behind the last item of an object, commas in lists do not
 * matter, and a list that stands alone in a list counts as its elements. All of the text is read: where Consul would leave out what follows a missing
 * comma or a surplus brace, this refuses. Used by one thread.
 */
final class JsonParser {

    private final JsonScanner scanner;
    private final TokenReader tokens;

    JsonParser(byte[] text) {
        scanner = new JsonScanner(text);
        tokens = new TokenReader(scanner);
    }

    /**
     * The items of the text, which begins with a brace.
     *
     * @throws HclException with the last fault of a character, else with the first thing that is out of place
     */
    List<Node.Item> parse() throws HclException {
        List<Node.Item> items = null;
        HclException misplaced = null;
        try {
            items = braces(tokens.next()).items();
            if (scanner.fault() == null) {
                requireEnd();
            }
        } catch (HclException e) {
            misplaced = e;
        }
        Input.Fault fault = scanner.fault();
        if (fault != null) {
            throw new HclException(fault.position() + ": " + fault.message());
        }
        if (misplaced != null || items == null) {
            throw misplaced == null ? new HclException("nothing read") : misplaced;
        }
        return items;
    }

    /** Surplus braces and commas behind the object lose nothing; anything else would be lost. */
    private void requireEnd() throws HclException {
        Token token = tokens.next();
        while (token.kind() == TokenKind.RBRACE || token.kind() == TokenKind.COMMA) {
            token = tokens.next();
        }
        if (token.kind() != TokenKind.EOF) {
            throw misplaced("a closing brace too many stands before " + token.text(), token);
        }
    }

    private static HclException misplaced(String message, Token token) {
        return HclException.behind(message, token.position());
    }

    private Node.Braces braces(Token open) throws HclException {
        tokens.enter();
        List<Node.Item> items = new ArrayList<>();
        Token token = tokens.next();
        while (token.kind() != TokenKind.RBRACE) {
            List<Token> keys = keys(token, open);
            items.add(new Node.Item(keys, value(open)));
            token = tokens.next();
            if (token.kind() == TokenKind.COMMA) {
                token = tokens.next();
            } else if (token.kind() == TokenKind.EOF) {
                throw notClosed(open);
            } else if (token.kind() != TokenKind.RBRACE) {
                throw misplaced("a comma is missing before " + token.text(), token);
            }
        }
        tokens.leave();
        return new Node.Braces(open.position(), items);
    }

    private static HclException notClosed(Token open) {
        return misplaced("a closing brace is missing for the object that begins", open);
    }

    /** Keys up to their colon. */
    private List<Token> keys(Token first, Token open) throws HclException {
        List<Token> keys = new ArrayList<>();
        Token token = first;
        while (token.kind() == TokenKind.STRING) {
            keys.add(token);
            if (keys.size() > TokenReader.MAX_DEPTH) {
                throw misplaced("more than " + TokenReader.MAX_DEPTH + " keys in a row", token);
            }
            token = tokens.next();
        }
        if (token.kind() == TokenKind.EOF) {
            throw notClosed(open);
        }
        if (token.kind() != TokenKind.COLON || keys.isEmpty()) {
            throw misplaced("expected: STRING got: " + token.kind(), token);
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
            default -> throw misplaced("Expected object value, got unknown token: " + token, token);
        };
    }

    private Node list(Token open) throws HclException {
        List<Node> elements = new ArrayList<>();
        int inner = 0;
        while (true) {
            Token token = tokens.next();
            switch (token.kind()) {
                case NUMBER, FLOAT, BOOL, STRING -> elements.add(new Node.Literal(token));
                case LBRACE -> elements.add(braces(token));
                case LBRACK -> inner++;
                case COMMA -> {}
                case RBRACK -> {
                    requireAlone(inner);
                    return new Node.Listed(open.position(), elements);
                }
                default -> throw misplaced("unexpected token while parsing list: " + token.kind(), token);
            }
        }
    }

    /** Reads the ends of the lists around one that has ended. */
    private void requireAlone(int lists) throws HclException {
        for (int open = lists; open > 0; open--) {
            Token token = tokens.next();
            if (token.kind() != TokenKind.RBRACK) {
                throw misplaced("a list in a list must be its only element, got: " + token.kind(), token);
            }
        }
    }
}
