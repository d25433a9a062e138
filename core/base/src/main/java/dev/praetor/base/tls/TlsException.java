package dev.praetor.base.tls;

/** A certificate or key file is unusable. The message is Consul's and names the file or the problem in it. */
public final class TlsException extends Exception {

    private static final long serialVersionUID = 1;

    public TlsException(String message) {
        super(message);
    }

    public TlsException(String message, Throwable cause) {
        super(message, cause);
    }
}
