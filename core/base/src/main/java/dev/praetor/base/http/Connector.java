package dev.praetor.base.http;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.go.SocketErrors;
import dev.praetor.base.proxy.ProxyAddress;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.socket.AddressFilter;
import dev.praetor.base.socket.Deadline;
import dev.praetor.base.socket.Dial;
import dev.praetor.base.socket.HostPort;
import dev.praetor.base.socket.Lookup;
import dev.praetor.base.tls.TlsFailure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/** Opens connections, through a proxy and with TLS as needed. Errors use Go's wording. Blocking and thread-safe. */
public final class Connector {

    private static final int MAX_PORT = 65_535;

    /** A caller's TLS settings. */
    public interface Tls {
        /** Performs the handshake with a server, or with a proxy that has an {@code https} URL. */
        Socket secure(Socket socket, String host, boolean isProxy) throws IOException;

        /** Does slow initialization before connecting, because servers limit the time until the handshake ends. */
        default void prepare() throws IOException {}
    }

    private final ProxySettings proxies;
    private final Tls tls;
    private final AddressFilter filter;
    private final int connectMillis;
    private final int readMillis;

    /** Tried first, so that only one request waits for an unresponsive address. */
    private volatile @Nullable InetSocketAddress lastReached;

    /** Creates a connector whose only timeout is the deadline. */
    public Connector(ProxySettings proxies, Tls tls) {
        this(proxies, tls, Duration.ZERO, Duration.ZERO);
    }

    public Connector(ProxySettings proxies, Tls tls, Duration connectTimeout, Duration readTimeout) {
        this(proxies, tls, AddressFilter.ALLOW_ALL, connectTimeout, readTimeout);
    }

    /** Creates a connector that dials only the addresses that the filter allows. */
    public Connector(ProxySettings proxies, Tls tls, AddressFilter filter) {
        this(proxies, tls, filter, Duration.ZERO, Duration.ZERO);
    }

    private Connector(
            ProxySettings proxies, Tls tls, AddressFilter filter, Duration connectTimeout, Duration readTimeout) {
        this.filter = filter;
        this.proxies = proxies;
        this.tls = tls;
        this.connectMillis = Math.toIntExact(connectTimeout.toMillis());
        this.readMillis = Math.toIntExact(readTimeout.toMillis());
    }

    /** Connects to a Unix domain socket. */
    public static WebConnection openUnix(String path, Deadline deadline) throws IOException {
        try {
            SocketChannel channel = deadline.guard(SocketChannel.open(StandardProtocolFamily.UNIX));
            channel.connect(UnixDomainSocketAddress.of(path));
            return new WebConnection(Channels.newInputStream(channel), Channels.newOutputStream(channel), null, false);
        } catch (IOException cause) {
            String reason = SocketErrors.reason(cause).toLowerCase(Locale.ROOT);
            throw new IOException("dial unix " + path + ": connect: " + reason, cause);
        }
    }

    public WebConnection open(Url url, Deadline deadline) throws IOException {
        if (!url.isSecure() && !url.scheme().equals("http")) {
            throw new IOException("unsupported protocol scheme " + GoQuote.quote(url.scheme()));
        }
        if (url.authority().isEmpty()) {
            throw new IOException("http: no Host in request URL");
        }
        String host = url.host();
        int port = url.port();
        if (port > MAX_PORT) {
            throw new IOException("dial tcp: address " + port + ": invalid port");
        }
        ProxyAddress proxy = proxies.proxyFor(url.isSecure(), host, port);
        if (url.isSecure() || proxy != null && proxy.scheme().equals("https")) {
            tls.prepare();
        }
        Socket socket = proxy == null ? dial(host, port, deadline) : dial(proxy, deadline);
        ProxyAddress forwardingProxy = proxy;
        if (proxy != null && Tunnel.isNeeded(proxy, url.isSecure())) {
            Tunnel.open(proxy, host, port, socket.getInputStream(), socket.getOutputStream());
            forwardingProxy = null;
        }
        if (url.isSecure()) {
            socket = secure(socket, host, false, deadline);
        }
        boolean http2 = socket instanceof SSLSocket secured && "h2".equals(secured.getApplicationProtocol());
        return new WebConnection(socket.getInputStream(), socket.getOutputStream(), forwardingProxy, http2);
    }

    /** Returns Go's message for a failure to connect, send or receive. */
    public static String describe(IOException failure) {
        return failure instanceof SSLException rejected
                ? TlsFailure.describeHttp(rejected)
                : String.valueOf(failure.getMessage());
    }

    private Socket dial(ProxyAddress proxy, Deadline deadline) throws IOException {
        try {
            Socket socket = dial(proxy.host(), proxy.port(), deadline);
            return proxy.scheme().equals("https") ? secure(socket, proxy.host(), true, deadline) : socket;
        } catch (IOException cause) {
            throw new IOException("proxyconnect tcp: " + describe(cause), cause);
        }
    }

    private Socket dial(String host, int port, Deadline deadline) throws IOException {
        List<InetSocketAddress> addresses =
                new ArrayList<>(filter.allowed(List.of(Lookup.resolve(new HostPort(host, port), deadline))));
        Collections.rotate(addresses, -Math.max(0, addresses.indexOf(lastReached)));
        Socket socket = Dial.firstReachable(host, addresses, connectMillis, deadline);
        lastReached = (InetSocketAddress) socket.getRemoteSocketAddress();
        socket.setSoTimeout(readMillis);
        return socket;
    }

    private Socket secure(Socket socket, String host, boolean isProxy, Deadline deadline) throws IOException {
        // The handshake sends many small messages, whereas a plaintext request is a single write.
        socket.setTcpNoDelay(true);
        Socket secured = tls.secure(socket, host, isProxy);
        // Closing a TLS socket that has a read timeout waits that long for input, so close the socket below it.
        return readMillis > 0 ? secured : deadline.guardWrapper(secured);
    }
}
