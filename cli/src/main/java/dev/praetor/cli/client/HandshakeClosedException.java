package dev.praetor.cli.client;

import java.io.IOException;

/** The server closed the connection during the TLS handshake. No request was sent, so even a write can be retried. */
final class HandshakeClosedException extends IOException {

    private static final long serialVersionUID = 1;

    HandshakeClosedException(IOException cause) {
        super("the server closed the connection during the TLS handshake" + ClientTls.TIMEOUT_ADVICE, cause);
    }
}
