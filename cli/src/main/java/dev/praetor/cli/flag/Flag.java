package dev.praetor.cli.flag;

import java.util.function.Consumer;

/**
 * The definition of a flag.
 *
 * @param isBoolean whether the flag may appear without a value, meaning true
 * @param placeholder the value placeholder shown in help; empty for none
 * @param usage the description; a backquoted word in it becomes the placeholder
 * @param defaultText the text for {@code (default …)}; empty to omit it
 * @param setter parses and stores a value, or throws {@code GoParseException} with the reason
 */
record Flag(
        String name, boolean isBoolean, String placeholder, String usage, String defaultText, Consumer<String> setter) {

    /** Returns the text shown to users, with the default. */
    String description() {
        return usage.replace("`", "") + (defaultText.isEmpty() ? "" : " (default " + defaultText + ")");
    }
}
