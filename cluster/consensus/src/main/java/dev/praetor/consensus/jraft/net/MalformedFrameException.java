package dev.praetor.consensus.jraft.net;

/** Thrown when a peer violates the protocol. The connection is closed. */
final class MalformedFrameException extends RuntimeException {

    private static final long serialVersionUID = 1;

    MalformedFrameException(String message) {
        super(message, null, false, false);
    }
}
