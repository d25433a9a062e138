package dev.praetor.testing;

import java.util.ArrayList;
import java.util.List;

/** Splits a command line like a shell: on whitespace, except inside single or double quotes. */
final class ShellWords {

    private ShellWords() {}

    /**
     * @throws IllegalArgumentException if a quote is not closed
     */
    static List<String> of(String line) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        boolean started = false;
        char quote = 0;
        for (int at = 0; at < line.length(); at++) {
            char character = line.charAt(at);
            if (quote != 0) {
                if (character == quote) {
                    quote = 0;
                } else {
                    word.append(character);
                }
            } else if (character == '\'' || character == '"') {
                quote = character;
                started = true;
            } else if (Character.isWhitespace(character)) {
                if (started) {
                    words.add(word.toString());
                    word.setLength(0);
                    started = false;
                }
            } else {
                word.append(character);
                started = true;
            }
        }
        if (quote != 0) {
            throw new IllegalArgumentException("unterminated quote: " + line);
        }
        if (started) {
            words.add(word.toString());
        }
        return words;
    }
}
