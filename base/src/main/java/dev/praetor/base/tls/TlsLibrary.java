package dev.praetor.base.tls;

import io.netty.handler.ssl.OpenSsl;

/** The TLS implementation of a listener. Both verify certificates by the same rules. */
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
}
