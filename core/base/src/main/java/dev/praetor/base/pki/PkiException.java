package dev.praetor.base.pki;

/** A key, certificate or signing request is unusable. The message never contains key material. */
public final class PkiException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public PkiException(String message) {
        super(message);
    }

    public PkiException(String message, Throwable cause) {
        super(message, cause);
    }
}
