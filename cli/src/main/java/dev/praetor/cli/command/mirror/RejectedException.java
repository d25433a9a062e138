package dev.praetor.cli.command.mirror;

/** A version cannot be used. The message becomes the reason of a report, so it must not contain a value. */
final class RejectedException extends Exception {

    private static final long serialVersionUID = 1;

    RejectedException(String reason) {
        super(reason, null, false, false);
    }

    String reason() {
        return String.valueOf(getMessage());
    }
}
