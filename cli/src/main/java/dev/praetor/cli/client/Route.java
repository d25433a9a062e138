package dev.praetor.cli.client;

import dev.praetor.base.proxy.ProxyAddress;
import dev.praetor.base.proxy.ProxyException;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.proxy.Tunnel;
import java.io.IOException;
import java.net.Socket;
import org.jspecify.annotations.Nullable;

/** Opens connections to the agent, through a proxy and with TLS if configured. Thread-safe. */
final class Route {

    private static final int MAX_PORT = 65_535;

    private final Address address;
    private final ClientTls tls;
    private final ProxySettings proxies;

    Route(Address address, ClientTls tls, ProxySettings proxies) {
        this.address = address;
        this.tls = tls;
        this.proxies = proxies;
    }

    Address address() {
        return address;
    }

    boolean isSecure() {
        return address.scheme().equals("https");
    }

    private @Nullable ProxyAddress proxy() throws ClientException {
        try {
            return address.scheme().equals("unix")
                    ? null
                    : proxies.proxyFor(isSecure(), address.bareHost(), address.port());
        } catch (ProxyException rejected) {
            throw new ClientException(String.valueOf(rejected.getMessage()));
        }
    }

    /** Returns the request target: the path, or the absolute URL if the request goes to an HTTP proxy. */
    String requestTarget(String path) throws ClientException {
        return needsAbsoluteUrl(proxy()) ? address.origin() + path : path;
    }

    /** Returns the {@code Proxy-Authorization} header line, or an empty string if none is needed. */
    String proxyHeader() throws ClientException {
        ProxyAddress proxy = proxy();
        return proxy != null
                        && needsAbsoluteUrl(proxy)
                        && !proxy.authorization().isEmpty()
                ? "Proxy-Authorization: " + proxy.authorization() + "\r\n"
                : "";
    }

    private boolean needsAbsoluteUrl(@Nullable ProxyAddress proxy) {
        return proxy != null && !Tunnel.isNeeded(proxy, isSecure());
    }

    Connection open() throws ClientException {
        if (address.authority().isEmpty()) {
            throw new ClientException("http: no Host in request URL");
        }
        if (address.port() > MAX_PORT) {
            throw new ClientException("dial tcp: address " + address.port() + ": invalid port");
        }
        if (address.scheme().equals("unix")) {
            return Connection.openUnix(address.host());
        }
        ProxyAddress proxy = proxy();
        if (isSecure() || (proxy != null && proxy.scheme().equals("https"))) {
            tls.prepare();
        }
        for (int attempt = 1; ; attempt++) {
            try {
                return connect(proxy);
            } catch (HandshakeClosedException closed) {
                if (attempt == ClientTls.MAX_HANDSHAKES) {
                    throw new ClientException(String.valueOf(closed.getMessage()));
                }
            }
        }
    }

    private Connection connect(@Nullable ProxyAddress proxy) throws ClientException, HandshakeClosedException {
        if (proxy == null) {
            return Connection.establish(Connection.dial(address.bareHost(), address.port()), this::applyTls);
        }
        return Connection.establish(dial(proxy), socket -> applyTls(openTunnel(proxy, socket)));
    }

    private static Socket dial(ProxyAddress proxy) throws ClientException {
        try {
            return Connection.dial(proxy.host(), proxy.port());
        } catch (ClientException e) {
            throw new ClientException("proxyconnect tcp: " + e.getMessage());
        }
    }

    private Socket openTunnel(ProxyAddress proxy, Socket socket) throws IOException, ClientException {
        Socket proxySocket = proxy.scheme().equals("https") ? tls.secure(socket, proxy.host(), proxy.port()) : socket;
        if (Tunnel.isNeeded(proxy, isSecure())) {
            Tunnel.open(
                    proxy,
                    address.bareHost(),
                    address.port(),
                    proxySocket.getInputStream(),
                    proxySocket.getOutputStream());
        }
        return proxySocket;
    }

    private Socket applyTls(Socket socket) throws IOException, ClientException {
        return isSecure() ? tls.secure(socket, address.bareHost(), address.port()) : socket;
    }
}
