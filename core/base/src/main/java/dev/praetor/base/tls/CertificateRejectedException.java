package dev.praetor.base.tls;

import java.security.cert.CertificateException;
import org.jspecify.annotations.Nullable;

/** The peer's certificate was rejected. The message is Go's, and the connection must not be used. */
public final class CertificateRejectedException extends CertificateException {

    private static final long serialVersionUID = 1;

    private final boolean untrusted;

    CertificateRejectedException(String message, @Nullable Throwable cause, boolean untrusted) {
        super(message, cause);
        this.untrusted = untrusted;
    }

    /** Returns whether a handshake failed because the peer's certificate has no valid chain to a trusted CA. */
    public static boolean isUntrusted(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateRejectedException rejected) {
                return rejected.untrusted;
            }
        }
        return false;
    }
}
