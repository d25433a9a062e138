package dev.praetor.cli.command;

/** The operations of {@code keyring}. */
enum KeyringAction {
    LIST("Gathering installed encryption keys...", "Keys"),
    LIST_PRIMARY("Gathering installed primary encryption keys...", "PrimaryKeys"),
    INSTALL("Installing new gossip encryption key...", "POST"),
    USE("Changing primary gossip encryption key...", "PUT"),
    REMOVE("Removing gossip encryption key...", "DELETE");

    private final String progressMessage;
    private final String detail;

    KeyringAction(String progressMessage, String detail) {
        this.progressMessage = progressMessage;
        this.detail = detail;
    }

    boolean isList() {
        return this == LIST || this == LIST_PRIMARY;
    }

    /** The progress line printed before the operation. */
    String progressMessage() {
        return "==> " + progressMessage;
    }

    /** The response field to print for a list operation, or the HTTP method for a change. */
    String detail() {
        return detail;
    }
}
