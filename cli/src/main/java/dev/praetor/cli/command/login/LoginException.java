package dev.praetor.cli.command.login;

/** A login failed. The message is shown to the user and never contains a credential. */
final class LoginException extends Exception {

    private static final long serialVersionUID = 1;

    LoginException(String message) {
        super(message, null, false, false);
    }
}
