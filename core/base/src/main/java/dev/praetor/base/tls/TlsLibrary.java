package dev.praetor.base.tls;

import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.io.IOException;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/** The TLS implementation of a listener or an outgoing connection. Both verify certificates by the same rules. */
public enum TlsLibrary {
    /** The JDK's implementation, which is always available. */
    JDK,
    /** BoringSSL through Netty, with much cheaper handshakes than the JDK. Available on Linux x86-64 and ARM64. */
    BORINGSSL;

    /**
     * Returns BoringSSL if its library loads, otherwise the JDK. The first call takes tens of milliseconds to load the
     * library, so call it only when TLS is needed. The system property {@code io.netty.handler.ssl.noOpenSsl} disables
     * BoringSSL.
     */
    public static TlsLibrary fastest() {
        return OpenSsl.isAvailable() ? BORINGSSL : JDK;
    }

    /** Returns the implementation of an engine. */
    public static TlsLibrary of(SSLEngine engine) {
        return engine instanceof ReferenceCountedOpenSslEngine ? BORINGSSL : JDK;
    }

    /**
     * Whether a client should repeat a failed handshake with the JDK, which supports more algorithms. Servers report a
     * missing algorithm with various alerts, so this excludes only the failures that cannot depend on the library: network
     * errors, timeouts and a certificate that breaks Go's rules.
     */
    public static boolean needsJdk(SSLEngine failed, Throwable failure) {
        if (of(failed) == JDK
                || !(failure instanceof SSLException)
                || failure instanceof SslHandshakeTimeoutException) {
            return false;
        }
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return !(root instanceof CertificateRejectedException)
                && (root instanceof SSLException || !(root instanceof IOException));
    }
}
