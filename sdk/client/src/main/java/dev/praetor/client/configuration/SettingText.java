package dev.praetor.client.configuration;

import dev.praetor.client.json.DocumentEditor;
import dev.praetor.client.json.JsonException;
import dev.praetor.client.json.JsonText;
import dev.praetor.client.json.Update;
import java.util.List;
import java.util.Map;

/** The text of a key that holds a setting. */
final class SettingText {

    private SettingText() {}

    /** Removes the quotes of a JSON string, and the line break that {@code echo} or an editor adds to a single line. */
    static String read(String stored) {
        try {
            if (isQuoted(stored) && JsonText.read(stored) instanceof String unquoted) {
                return unquoted;
            }
        } catch (JsonException notJson) {
            // The quotes are part of the value.
        }
        List<String> lines = stored.lines().limit(2).toList();
        return lines.size() == 1 ? lines.get(0) : stored;
    }

    /**
     * Returns the text that {@link #read} turns into a value.
     *
     * @param stored the key's current text, or empty
     */
    static String write(String stored, Update update) {
        Object tree = update.tree();
        if (tree instanceof String text) {
            return read(text).equals(text) && !isQuoted(stored) ? text : JsonText.write(text);
        }
        boolean document = tree instanceof Map || tree instanceof List;
        return document && !stored.isBlank() ? DocumentEditor.edit(stored, update) : JsonText.write(tree);
    }

    private static boolean isQuoted(String stored) {
        return stored.stripLeading().startsWith("\"");
    }
}
