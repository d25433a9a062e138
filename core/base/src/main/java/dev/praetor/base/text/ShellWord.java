package dev.praetor.base.text;

/** Quotes user input for shell commands that people copy and run. Pure. */
public final class ShellWord {

    private static final String SAFE_PUNCTUATION = "-_./:@%+=,";

    private ShellWord() {}

    /** Quotes any string as a single shell word. */
    public static String of(String text) {
        boolean safe = !text.isEmpty()
                && text.chars()
                        .allMatch(character -> character < 0x80
                                && (Character.isLetterOrDigit(character) || SAFE_PUNCTUATION.indexOf(character) >= 0));
        return safe ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
