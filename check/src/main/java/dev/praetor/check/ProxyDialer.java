package dev.praetor.check;

import dev.praetor.base.proxy.ProxyAddress;
import dev.praetor.base.proxy.Tunnel;
import dev.praetor.base.socket.Deadline;
import dev.praetor.base.socket.HostPort;
import java.io.IOException;
import java.net.Socket;

/** Opens connections through proxies and reports failures with Go's error messages. Stateless. */
final class ProxyDialer {

    private ProxyDialer() {}

    /**
     * Returns a connection for the request: to the proxy itself for plain HTTP, where the request line names the
     * target, and otherwise a tunnel to the target.
     */
    static Socket connect(ProxyAddress proxy, HttpTarget target, CheckTls tls, Deadline deadline) throws IOException {
        HostPort server = new HostPort(proxy.host(), proxy.port());
        Socket socket;
        try {
            socket = Dialer.connect(server, deadline);
            if (proxy.scheme().equals("https")) {
                socket = Dialer.secure(socket, proxy.host(), false, tls, deadline);
            }
        } catch (IOException cause) {
            throw new IOException("proxyconnect tcp: " + cause.getMessage(), cause);
        }
        if (Tunnel.isNeeded(proxy, target.secure())) {
            HostPort host = target.address();
            try {
                Tunnel.open(proxy, host.host(), host.port(), socket.getInputStream(), socket.getOutputStream());
            } catch (IOException rejected) {
                socket.close();
                throw rejected;
            }
        }
        return socket;
    }
}
