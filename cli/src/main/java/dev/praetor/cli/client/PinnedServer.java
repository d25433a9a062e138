package dev.praetor.cli.client;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.pki.Certificate;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.tls.PemText;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;

/** Connects to a server whose CA is known only by its hash. */
public final class PinnedServer {

    private static final int TIMEOUT_MILLIS = 10_000;

    /**
     * A verified server.
     *
     * @param client verifies the CA and the server name on every connection
     */
    public record Verified(ConsulClient client, X509Certificate ca) {}

    private PinnedServer() {}

    /**
     * Fetches a server's CA with a handshake that carries no data, and checks its hash.
     *
     * @param hostPort the server's IP address and HTTPS port
     * @param caHash the SHA-256 of the CA certificate, in hex
     * @param serverName the name that the server's certificate must contain
     */
    public static Verified connect(String hostPort, String caHash, String serverName) throws ClientException {
        Address address = Address.parse(hostPort, true);
        for (X509Certificate certificate : presentedChain(address, serverName)) {
            if (Certificate.parse(PemText.of(certificate)).sha256().equals(caHash)) {
                ClientTls tls = new ClientTls(null, List.of(certificate), serverName, true);
                return new Verified(new ConsulClient(List.of(address), tls, ProxySettings.NONE, Map.of()), certificate);
            }
        }
        throw new ClientException("its CA is not the one in the join token");
    }

    private static List<X509Certificate> presentedChain(Address address, String serverName) throws ClientException {
        ClientTls unverified = new ClientTls(null, null, serverName, false);
        for (int attempt = 1; ; attempt++) {
            boolean connected = false;
            try (Socket socket = new Socket(Proxy.NO_PROXY)) {
                unverified.prepare();
                socket.connect(
                        new InetSocketAddress(
                                GoAddress.of(address.url().host()),
                                address.url().port()),
                        TIMEOUT_MILLIS);
                connected = true;
                try (SSLSocket secured =
                        (SSLSocket) unverified.secure(socket, address.url().host(), false)) {
                    return Stream.of(secured.getSession().getPeerCertificates())
                            .map(X509Certificate.class::cast)
                            .toList();
                }
            } catch (IOException | IllegalArgumentException e) {
                if (!connected
                        || e.getCause() instanceof SocketTimeoutException
                        || attempt == ClientTls.MAX_HANDSHAKES) {
                    throw new ClientException(String.valueOf(e.getMessage()));
                }
            }
        }
    }
}
