package dev.praetor.model.filter;

import dev.praetor.base.go.GoParseException;

/** Checks a regular expression for Envoy, which rejects a whole resource if RE2 cannot compile one of them. */
public final class EnvoyRegexp {
    /** RE2's memory limit stops it at about 700,000, which is below the program size that the bootstrap allows. */
    private static final int MAX_INSTRUCTIONS = 600_000;

    /** Enough for {@code .}, which matches UTF-8 sequences of every length. */
    private static final int INSTRUCTIONS_PER_STATE = 16;

    private static final int INSTRUCTION_BYTES = 8;

    private EnvoyRegexp() {}

    /**
     * Returns an upper estimate of the compiled expression's size in bytes.
     *
     * @throws GoParseException if the expression is invalid or too large
     */
    public static long check(String text) {
        long states = GoRegexp.compileWithin(text, MAX_INSTRUCTIONS / INSTRUCTIONS_PER_STATE)
                .size();
        long instructions = states * INSTRUCTIONS_PER_STATE + RegexpBounds.classInstructions(text);
        if (instructions > MAX_INSTRUCTIONS) {
            throw new GoParseException("error parsing regexp: expression too large for Envoy: about " + instructions
                    + " instructions, at most " + MAX_INSTRUCTIONS);
        }
        // RE2/J allows a backslash before any character that is not ASCII.
        for (int at = text.indexOf('\\'); at >= 0 && at + 1 < text.length(); at = text.indexOf('\\', at + 2)) {
            if (text.charAt(at + 1) >= 0x80) {
                throw new GoParseException("error parsing regexp: invalid escape sequence: `\\"
                        + Character.toString(text.codePointAt(at + 1)) + "`");
            }
        }
        return instructions * INSTRUCTION_BYTES;
    }
}
