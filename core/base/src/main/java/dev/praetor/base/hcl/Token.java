package dev.praetor.base.hcl;

/** A token with its source text, including quotes and heredoc anchors. */
record Token(TokenKind kind, Position position, String text) {

    @Override
    public String toString() {
        return position + " " + kind + " " + text;
    }
}
