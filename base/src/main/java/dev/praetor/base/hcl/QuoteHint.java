package dev.praetor.base.hcl;

/** Explains the typographic quotation marks that word processors and chat programs substitute for straight ones. */
final class QuoteHint {

    private static final String TYPOGRAPHIC = "“”„‟‘’‚«»＂";

    private QuoteHint() {}

    /** What to append to the error for an illegal character; empty unless it is such a mark. */
    static String of(int character) {
        return TYPOGRAPHIC.indexOf(character) < 0
                ? ""
                : " (write \" in place of " + Character.toString(character) + ")";
    }
}
