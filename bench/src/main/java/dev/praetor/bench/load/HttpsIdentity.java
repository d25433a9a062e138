package dev.praetor.bench.load;

import java.io.IOException;
import java.security.GeneralSecurityException;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** The client certificate and trusted CAs. Thread-safe. */
public record HttpsIdentity(KeyManagerFactory keys, TrustManagerFactory trust) {

    /**
     * Returns a context with an empty session cache, so that its first connection needs a full handshake, like a new
     * {@code curl} process.
     */
    public SSLContext context() throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }
}
