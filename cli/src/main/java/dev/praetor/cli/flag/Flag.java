package dev.praetor.cli.flag;

/**
 * The definition of a flag.
 *
 * @param isBoolean whether the flag may appear without a value, meaning true
 * @param placeholder the value placeholder shown in help; empty for none
 * @param usage the description; a backquoted word in it becomes the placeholder
 * @param defaultText the text for {@code (default …)}; empty to omit it
 */
record Flag(String name, boolean isBoolean, String placeholder, String usage, String defaultText, FlagValue value) {

    /** Creates a flag that is boolean if {@code placeholder} is empty. */
    Flag(String name, String placeholder, String usage, String defaultText, FlagValue value) {
        this(name, placeholder.isEmpty(), placeholder, usage, defaultText, value);
    }

    /** Returns the text shown to users, with the default. */
    String description() {
        return usage.replace("`", "") + (defaultText.isEmpty() ? "" : " (default " + defaultText + ")");
    }
}
