package dev.praetor.base.hcl;

/** Explains the typographic quotation marks that word processors and chat programs substitute for straight ones. */
final class QuoteHint {

    private static final String TYPOGRAPHIC = "“”„‟‘’‚«»＂";

    private QuoteHint() {}

    /** Returns the hint to append to an illegal character error, or an empty string for other characters. */
    static String of(int character) {
        return TYPOGRAPHIC.indexOf(character) < 0
                ? ""
                : " (write \" in place of " + Character.toString(character) + ")";
    }
}
