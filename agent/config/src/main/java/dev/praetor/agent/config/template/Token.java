package dev.praetor.agent.config.template;

/**
 * A template token.
 *
 * @param text the source text; for {@link Kind#TEXT}, after applying adjacent trim markers
 * @param position the offset of its first character
 * @param spaceBefore whether whitespace precedes it
 */
record Token(Kind kind, String text, int position, boolean spaceBefore) {

    enum Kind {
        /** Literal text outside actions. */
        TEXT,
        /** Two opening braces. */
        OPEN,
        /** Two closing braces. */
        CLOSE,
        /** A quoted or raw string. */
        QUOTED,
        NUMBER,
        /** A function name or keyword. */
        WORD,
        /** {@code .Name}. */
        FIELD,
        /** {@code $name}. */
        VARIABLE,
        /** One of {@code . | ( ) := = ,}. */
        SIGN,
        /** The end of the template. */
        END
    }

    boolean is(String sign) {
        return (kind == Kind.SIGN || kind == Kind.WORD) && text.equals(sign);
    }
}
