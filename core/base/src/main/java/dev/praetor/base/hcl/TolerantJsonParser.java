package dev.praetor.base.hcl;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parses JSON with all of Consul's tolerance for mistakes, which {@link JsonParser} rejects. An object ends at the first
 * token after a value that is not a comma, at the end of the input, or at a misplaced closing brace. Input after the
 * outermost object is not read. Not thread-safe.
 */
final class TolerantJsonParser {

    private final JsonScanner scanner;
    private final TokenReader tokens;

    TolerantJsonParser(byte[] text) {
        scanner = new JsonScanner(text);
        tokens = new TokenReader(scanner);
    }

    /** Parses the input, which starts with a brace. */
    List<Node.Item> parse() throws HclException {
        List<Node.Item> items = braces(tokens.next()).items();
        Input.LexicalError error = scanner.error();
        if (error != null) {
            throw new HclException(error.position() + ": " + error.message());
        }
        return items;
    }

    private Node.Braces braces(Token open) throws HclException {
        tokens.enter();
        List<Node.Item> items = new ArrayList<>();
        for (Node.Item item = item(); item != null; item = tokens.next().kind() == TokenKind.COMMA ? item() : null) {
            items.add(item);
        }
        tokens.leave();
        return new Node.Braces(open.position(), items);
    }

    /** Returns null if the object ends first. */
    private Node.@Nullable Item item() throws HclException {
        List<Token> keys = new ArrayList<>();
        Token token = tokens.next();
        while (token.kind() == TokenKind.STRING) {
            keys.add(token);
            if (keys.size() > TokenReader.MAX_DEPTH) {
                throw HclException.overLimit(
                        token.position(), "more than " + TokenReader.MAX_DEPTH + " consecutive keys");
            }
            token = tokens.next();
        }
        if (token.kind() == TokenKind.EOF || token.kind() == TokenKind.RBRACE) {
            return null;
        }
        if (token.kind() != TokenKind.COLON || keys.isEmpty()) {
            throw unexpected(token);
        }
        Token first = tokens.next();
        Node value = switch (first.kind()) {
            case NUMBER, FLOAT, BOOL, NULL, STRING -> new Node.Literal(first);
            case LBRACE -> braces(first);
            case LBRACK -> list(first);
            case EOF, RBRACE -> null;
            default -> throw unexpected(first);
        };
        return value == null ? null : new Node.Item(keys, value);
    }

    /** Ends at the first closing bracket. Returns null if a closing brace comes first. */
    private @Nullable Node list(Token open) throws HclException {
        List<Node> elements = new ArrayList<>();
        while (true) {
            Token token = tokens.next();
            switch (token.kind()) {
                case NUMBER, FLOAT, STRING -> elements.add(new Node.Literal(token));
                case LBRACE -> elements.add(braces(token));
                case COMMA, BOOL, LBRACK -> {}
                case RBRACK -> {
                    return new Node.ListNode(open.position(), elements);
                }
                case RBRACE -> {
                    return null;
                }
                default -> throw unexpected(token);
            }
        }
    }

    private static HclException unexpected(Token token) {
        return HclException.withPositionSuffix("unexpected token: " + token.kind(), token.position());
    }
}
