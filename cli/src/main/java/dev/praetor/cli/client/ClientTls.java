package dev.praetor.cli.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.http.Connector;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.ServerName;
import dev.praetor.base.tls.ServerTrust;
import dev.praetor.base.tls.SystemCas;
import dev.praetor.base.tls.TlsContexts;
import dev.praetor.base.tls.TlsException;
import dev.praetor.base.tls.TrustAll;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Adds TLS to a client's connections. TLS classes and trust anchors are loaded once, by {@link #prepare}.
 * Thread-safe.
 */
final class ClientTls implements Connector.Tls {

    /** On busy machines, a JVM's first handshake can exceed the server's handshake timeout. */
    static final int MAX_HANDSHAKES = 3;

    /** Ends the errors for a connection that the server closed without saying why. */
    static final String TIMEOUT_ADVICE =
            "; if either machine is overloaded, raise the agent's limits.https_handshake_timeout";

    /** The handshake timeout, the same as in Consul's client. */
    private static final int HANDSHAKE_MILLIS = 10_000;

    private final @Nullable Identity identity;
    private final @Nullable List<X509Certificate> trusted;
    private final String serverName;
    private final boolean verify;

    /** Created lazily. */
    @GuardedBy("this")
    private @Nullable X509ExtendedTrustManager trust;

    @GuardedBy("this")
    private boolean prepared;

    /**
     * Creates an instance without reading any files.
     *
     * @param identity the client certificate and key, or null
     * @param trusted the trusted CA certificates, or null for the system's
     * @param serverName overrides the host name for SNI and verification; may be empty
     * @param verify whether to verify the agent's certificate
     */
    ClientTls(@Nullable Identity identity, @Nullable List<X509Certificate> trusted, String serverName, boolean verify) {
        this.identity = identity;
        this.trusted = trusted;
        this.serverName = serverName;
        this.verify = verify;
    }

    @Override
    public synchronized void prepare() throws IOException {
        if (!prepared) {
            try {
                TlsContexts.preload(context());
            } catch (TlsException e) {
                throw new IOException(e.getMessage(), e);
            }
            prepared = true;
        }
    }

    @Override
    public Socket secure(Socket plain, String host, boolean isProxy) throws IOException {
        String name = serverName.isEmpty() ? host : serverName;
        SSLSocket socket = (SSLSocket) context().getSocketFactory().createSocket(plain, name, plain.getPort(), true);
        SSLParameters parameters = socket.getSSLParameters();
        ServerName.configure(parameters, name, verify);
        socket.setSSLParameters(parameters);
        socket.setSoTimeout(HANDSHAKE_MILLIS);
        try {
            socket.startHandshake();
        } catch (SocketTimeoutException timeout) {
            throw new IOException("net/http: TLS handshake timeout", timeout);
        } catch (IOException e) {
            boolean closed = e instanceof SocketException
                    || e.getCause() instanceof SocketException
                    || e.getCause() instanceof EOFException;
            throw closed ? new HandshakeClosedException(e) : e;
        }
        socket.setSoTimeout(0);
        return socket;
    }

    /**
     * Creates a context per connection. With a shared context, a resumed session would skip certificate verification.
     */
    private SSLContext context() throws IOException {
        try {
            return TlsContexts.with(identity, trust());
        } catch (TlsException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private synchronized X509ExtendedTrustManager trust() throws TlsException {
        if (trust == null) {
            trust = verify
                    ? ServerTrust.of(
                            trusted == null ? SystemCas.of(System.getenv()).load() : trusted)
                    : new TrustAll();
        }
        return trust;
    }
}
