package dev.praetor.base.tls;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Trusts the {@link SystemCas}, as the process's default factory. Libraries that accept no TLS settings use it, such as
 * the AWS SDK when it fetches container credentials. The JDK creates it by name, even for connections that get another
 * factory, so it loads the CAs only when it is used. Thread-safe.
 */
public final class SystemSocketFactory extends SSLSocketFactory {

    @GuardedBy("this")
    private @Nullable SSLSocketFactory delegate;

    public SystemSocketFactory() {}

    private synchronized SSLSocketFactory delegate() {
        if (delegate == null) {
            try {
                delegate = TlsContexts.with(
                                null,
                                ServerTrust.of(SystemCas.of(System.getenv()).load()))
                        .getSocketFactory();
            } catch (TlsException unusable) {
                throw new IllegalStateException("cannot load the system's CAs: " + unusable.getMessage(), unusable);
            }
        }
        return delegate;
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return delegate().getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return delegate().getSupportedCipherSuites();
    }

    @Override
    public Socket createSocket() throws IOException {
        return delegate().createSocket();
    }

    @Override
    public Socket createSocket(Socket plain, String host, int port, boolean autoClose) throws IOException {
        return delegate().createSocket(plain, host, port, autoClose);
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return delegate().createSocket(host, port);
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) throws IOException {
        return delegate().createSocket(host, port, localHost, localPort);
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return delegate().createSocket(host, port);
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) throws IOException {
        return delegate().createSocket(host, port, localHost, localPort);
    }
}
