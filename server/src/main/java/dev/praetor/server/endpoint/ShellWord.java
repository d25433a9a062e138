package dev.praetor.server.endpoint;

/** Quotes user input for shell commands that people copy and run. Pure. */
public final class ShellWord {

    private static final String PLAIN = "-_./:@%+=,";

    private ShellWord() {}

    /** Quotes any string as a single shell word. */
    public static String of(String text) {
        boolean plain = !text.isEmpty()
                && text.chars()
                        .allMatch(character -> character < 0x80
                                && (Character.isLetterOrDigit(character) || PLAIN.indexOf(character) >= 0));
        return plain ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
