package dev.praetor.cli.client;

/** A request failed or the client could not be configured. Messages match those of Consul's client. */
public final class ClientException extends Exception {

    private static final long serialVersionUID = 1;

    public ClientException(String message) {
        super(message, null, false, false);
    }
}
