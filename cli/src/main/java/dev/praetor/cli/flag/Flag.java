package dev.praetor.cli.flag;

/**
 * The definition of a flag.
 *
 * @param isBoolean whether the flag may appear without a value, meaning true
 * @param kind the value placeholder shown in help; empty for none
 * @param usage the description; a backquoted word in it becomes the placeholder
 * @param shownDefault the text for {@code (default …)}; empty to omit it
 */
record Flag(String name, boolean isBoolean, String kind, String usage, String shownDefault, FlagValue value) {

    /** Creates a flag that is boolean if {@code kind} is empty. */
    Flag(String name, String kind, String usage, String shownDefault, FlagValue value) {
        this(name, kind.isEmpty(), kind, usage, shownDefault, value);
    }
}
