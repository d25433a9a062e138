package dev.praetor.state.receipt;

/** The result of a command that was not applied because of its ticket. */
public enum Skipped {
    /** The ticket has a receipt. */
    DUPLICATE,
    /** The ticket's receipt may have been dropped. */
    EXPIRED
}
