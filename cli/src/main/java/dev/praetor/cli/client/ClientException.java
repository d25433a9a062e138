package dev.praetor.cli.client;

import dev.praetor.model.error.CodedError;
import dev.praetor.model.error.ErrorCode;

/** A request failed or the client could not be configured. Messages match those of Consul's client. */
public final class ClientException extends Exception implements CodedError {

    private static final long serialVersionUID = 1;

    private final int status;
    private final ErrorCode code;

    public ClientException(String message) {
        super(message, null, false, false);
        this.status = 0;
        this.code = ErrorCode.OTHER;
    }

    /** Creates the exception for an error response. */
    ClientException(AgentResponse response) {
        super(
                "Unexpected response code: " + response.status() + " ("
                        + response.text().strip() + ")",
                null,
                false,
                false);
        this.status = response.status();
        this.code = response.errorCode();
    }

    /** Returns the HTTP status of the error response, or 0 if there was none. */
    public int status() {
        return status;
    }

    @Override
    public ErrorCode code() {
        return code;
    }
}
