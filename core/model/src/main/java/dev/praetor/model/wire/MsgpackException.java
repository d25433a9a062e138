package dev.praetor.model.wire;

/** Thrown for invalid msgpack input, with Go's message. */
public final class MsgpackException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public MsgpackException(String message) {
        super(message, null, false, false);
    }
}
