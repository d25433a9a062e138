package dev.praetor.base.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.tls.ServerName;
import dev.praetor.base.tls.ServerTrust;
import dev.praetor.base.tls.SystemCas;
import dev.praetor.base.tls.TlsContexts;
import dev.praetor.base.tls.TlsException;
import java.io.IOException;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Verifies servers with one TLS context for all connections, created on first use. Thread-safe. */
public final class SharedTls implements Connector.Tls {

    private final @Nullable List<X509Certificate> trusted;
    private final SystemCas systemCas;
    private final String serverName;

    @GuardedBy("this")
    private @Nullable SSLSocketFactory factory;

    private SharedTls(
            @Nullable List<X509Certificate> trusted,
            SystemCas systemCas,
            @Nullable SSLSocketFactory factory,
            String serverName) {
        this.trusted = trusted;
        this.systemCas = systemCas;
        this.factory = factory;
        this.serverName = serverName;
    }

    /** Trusts the system's CAs. */
    public static SharedTls system() {
        return of(null, "");
    }

    /** Trusts the listed CAs or, if the list is null, the system's. */
    public static SharedTls trusting(@Nullable List<X509Certificate> trusted, SystemCas systemCas) {
        return new SharedTls(trusted, systemCas, null, "");
    }

    /**
     * Uses the caller's TLS context.
     *
     * @param factory null to trust the system's CAs
     * @param serverName the name that the server's certificate must have; empty for the URL's host
     */
    public static SharedTls of(@Nullable SSLSocketFactory factory, String serverName) {
        return new SharedTls(null, SystemCas.of(System.getenv()), factory, serverName);
    }

    @Override
    public Socket secure(Socket socket, String host, boolean isProxy) throws IOException {
        String name = isProxy || serverName.isEmpty() ? host : serverName;
        SSLSocket secured = (SSLSocket) factory().createSocket(socket, name, socket.getPort(), true);
        SSLParameters parameters = secured.getSSLParameters();
        ServerName.configure(parameters, name, true);
        secured.setSSLParameters(parameters);
        secured.startHandshake();
        return secured;
    }

    private synchronized SSLSocketFactory factory() throws IOException {
        if (factory == null) {
            try {
                factory = TlsContexts.with(null, ServerTrust.of(trusted == null ? systemCas.load() : trusted))
                        .getSocketFactory();
            } catch (TlsException unusable) {
                throw new IOException(unusable.getMessage(), unusable);
            }
        }
        return factory;
    }
}
