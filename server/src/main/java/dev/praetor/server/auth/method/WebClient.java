package dev.praetor.server.auth.method;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.go.SocketErrors;
import dev.praetor.base.proxy.ProxyAddress;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.proxy.Tunnel;
import dev.praetor.base.socket.Deadline;
import dev.praetor.base.socket.Dial;
import dev.praetor.base.socket.HostPort;
import dev.praetor.base.socket.Lookup;
import dev.praetor.base.time.Timers;
import dev.praetor.base.tls.ServerName;
import dev.praetor.base.tls.ServerTrust;
import dev.praetor.base.tls.SystemCas;
import dev.praetor.base.tls.TlsContexts;
import dev.praetor.base.tls.TlsException;
import dev.praetor.base.tls.TlsFailure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP/1.1 client that opens a connection per request and follows no redirects. Responses are limited by
 * {@link #TIMEOUT} and {@link WebResponse#MAX_BODY_BYTES}. Errors use Go's wording. Blocking and thread-safe.
 */
public final class WebClient {

    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Timers timers;
    private final ProxySettings proxies;
    private final SystemCas systemCas;
    private final @Nullable List<X509Certificate> trusted;
    private final String serverName;
    private @Nullable SSLSocketFactory tls;

    /** Tried first, so that only one request waits for an unresponsive address. */
    private volatile @Nullable InetSocketAddress lastReached;

    /**
     * @param trusted the CAs to trust; {@code null} for those of the system and the JDK
     */
    WebClient(MethodTools tools, @Nullable List<X509Certificate> trusted) {
        this.timers = tools.timers();
        this.proxies = tools.proxies();
        this.systemCas = tools.cas();
        this.trusted = trusted;
        this.serverName = "";
    }

    /**
     * Creates a client with its own TLS settings.
     *
     * @param tls null to trust the CAs of the system and the JDK
     * @param serverName the name that the server's certificate must have; empty for the URL's host
     */
    public WebClient(Timers timers, ProxySettings proxies, @Nullable SSLSocketFactory tls, String serverName) {
        this.timers = timers;
        this.proxies = proxies;
        this.systemCas = SystemCas.of(System.getenv());
        this.trusted = null;
        this.tls = tls;
        this.serverName = serverName;
    }

    /**
     * Sends a request.
     *
     * @throws IOException if the URL is invalid or there is no response
     */
    public WebResponse call(String method, String url, Map<String, List<String>> headers, String body)
            throws IOException {
        return call(method, url, headers, body, WebResponse.MAX_BODY_BYTES);
    }

    /** Sends a request whose response has a size limit other than the default. */
    public WebResponse call(String method, String url, Map<String, List<String>> headers, String body, int maxBodyBytes)
            throws IOException {
        try {
            Url parsed = Url.parse(url);
            return call(new WebRequest(method, parsed, parsed.authority(), headers, body), maxBodyBytes);
        } catch (MethodException invalid) {
            throw new IOException(invalid.getMessage(), invalid);
        }
    }

    /**
     * @throws IOException if there is no response; the message includes the method, URL and cause
     */
    WebResponse call(WebRequest request) throws IOException {
        return call(request, WebResponse.MAX_BODY_BYTES);
    }

    private WebResponse call(WebRequest request, int maxBodyBytes) throws IOException {
        try (Deadline deadline = new Deadline(timers, TIMEOUT)) {
            return call(request, maxBodyBytes, deadline);
        } catch (IOException cause) {
            throw new IOException(request + ": " + cause.getMessage(), cause);
        }
    }

    private WebResponse call(WebRequest request, int maxBodyBytes, Deadline deadline) throws IOException {
        Url url = request.url();
        if (!url.isSecure() && !url.scheme().equals("http")) {
            throw new IOException("unsupported protocol scheme " + GoQuote.quote(url.scheme()));
        }
        if (url.host().isEmpty()) {
            throw new IOException("http: no Host in request URL");
        }
        try {
            ProxyAddress proxy = proxies.proxyFor(url.isSecure(), url.host(), url.port());
            byte[] bytes = encode(request, proxy);
            Socket socket = proxy == null ? connect(url.host(), url.port(), deadline) : connect(proxy, url, deadline);
            if (url.isSecure()) {
                socket = secure(socket, serverName.isEmpty() ? url.host() : serverName, deadline);
            }
            socket.getOutputStream().write(bytes);
            return WebResponse.read(socket.getInputStream(), maxBodyBytes);
        } catch (IOException cause) {
            if (deadline.isExpired()) {
                throw new IOException("no response within " + TIMEOUT.toSeconds() + "s", cause);
            }
            throw cause instanceof SSLException sslFailure
                    ? new IOException(TlsFailure.describeHttp(sslFailure), sslFailure)
                    : cause;
        }
    }

    /** Uses the absolute URL when the request goes through a proxy without a tunnel. */
    private static byte[] encode(WebRequest request, @Nullable ProxyAddress proxy) throws IOException {
        Url url = request.url();
        if (proxy == null || Tunnel.isNeeded(proxy, url.isSecure())) {
            return request.encode(url.requestTarget(), Map.of());
        }
        String authorization = proxy.authorization();
        return request.encode(
                "http://" + url.authority() + url.requestTarget(),
                authorization.isEmpty() ? Map.of() : Map.of("Proxy-Authorization", authorization));
    }

    private Socket connect(ProxyAddress proxy, Url url, Deadline deadline) throws IOException {
        Socket socket;
        try {
            socket = connect(proxy.host(), proxy.port(), deadline);
            if (proxy.scheme().equals("https")) {
                socket = secure(socket, proxy.host(), deadline);
            }
        } catch (IOException cause) {
            throw new IOException("proxyconnect tcp: " + cause.getMessage(), cause);
        }
        if (Tunnel.isNeeded(proxy, url.isSecure())) {
            Tunnel.open(proxy, url.host(), url.port(), socket.getInputStream(), socket.getOutputStream());
        }
        return socket;
    }

    private Socket connect(String host, int port, Deadline deadline) throws IOException {
        List<InetSocketAddress> addresses =
                new ArrayList<>(List.of(Lookup.resolve(new HostPort(host, port), deadline)));
        Collections.rotate(addresses, -Math.max(0, addresses.indexOf(lastReached)));
        Socket socket = Dial.firstReachable(addresses, deadline, cause -> "connect: " + SocketErrors.reason(cause));
        lastReached = (InetSocketAddress) socket.getRemoteSocketAddress();
        return socket;
    }

    private SSLSocket secure(Socket socket, String host, Deadline deadline) throws IOException {
        SSLSocket secured = (SSLSocket) deadline.guardWrapper(tls().createSocket(socket, host, socket.getPort(), true));
        SSLParameters parameters = secured.getSSLParameters();
        ServerName.configure(parameters, host, true);
        secured.setSSLParameters(parameters);
        secured.startHandshake();
        return secured;
    }

    private synchronized SSLSocketFactory tls() throws IOException {
        if (tls == null) {
            try {
                tls = TlsContexts.with(null, ServerTrust.of(trusted == null ? systemCas.loadWithJdk() : trusted))
                        .getSocketFactory();
            } catch (TlsException unusable) {
                throw new IOException(unusable.getMessage(), unusable);
            }
        }
        return tls;
    }
}
