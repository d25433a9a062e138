package dev.praetor.base.hcl;

/** Reads tokens, skipping comments, with one token of pushback. Tracks the nesting depth. Not thread-safe. */
final class TokenReader {

    /** Safe for the stack, and deeper than any real input. */
    static final int MAX_DEPTH = 200;

    private final Scanner scanner;
    private Token current = new Token(TokenKind.ILLEGAL, Position.UNKNOWN, "");
    private boolean isPushedBack;
    private int depth;

    TokenReader(Scanner scanner) {
        this.scanner = scanner;
    }

    Token next() {
        if (isPushedBack) {
            isPushedBack = false;
            return current;
        }
        current = scanner.next();
        while (current.kind() == TokenKind.COMMENT) {
            current = scanner.next();
        }
        return current;
    }

    /** Returns the token that {@link #next} returned last. */
    Token current() {
        return current;
    }

    void pushBack() {
        isPushedBack = true;
    }

    /** Goes one level deeper at the current token. */
    void enter() throws HclException {
        depth++;
        if (depth > MAX_DEPTH) {
            throw HclException.overLimit(current.position(), "nested more than " + MAX_DEPTH + " levels deep");
        }
    }

    void leave() {
        depth--;
    }
}
