package dev.praetor.base.tls;

import java.security.cert.CertificateException;
import org.jspecify.annotations.Nullable;

/** The peer's certificate was rejected. The message is Go's, and the connection must not be used. */
public final class CertificateRejectedException extends CertificateException {

    private static final long serialVersionUID = 1;

    CertificateRejectedException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
