package dev.praetor.base.hcl;

import org.jspecify.annotations.Nullable;

/** A tokenizer. Not thread-safe. */
interface Scanner {

    /** Reads the next token, or {@link TokenKind#EOF} at the end. Lexical errors are available from {@link #error}. */
    Token next();

    /** Returns the last lexical error, or {@code null}. */
    Input.@Nullable LexicalError error();
}
