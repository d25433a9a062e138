package dev.praetor.client.http;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Selects the transport for each address. */
public final class Transports implements Transport {

    private final Transport tcp;
    private final Transport sockets;

    /**
     * Opens no connections.
     *
     * @param tls null for the JVM's CAs and no client certificate
     * @param threads runs one task per pending request to an address that the JDK's client does not support
     */
    public Transports(@Nullable SSLContext tls, Executor threads) {
        this.tcp = new TcpTransport(tls);
        this.sockets = new SocketTransport(tls, threads);
    }

    @Override
    public CompletableFuture<AgentResponse> send(Address address, Request request, String token) {
        // The JDK's own error would quote the token.
        if (token.chars().anyMatch(each -> each < ' ' || each == 0x7f || each > 0xff)) {
            throw new IllegalArgumentException("the token contains a line break or another invalid character");
        }
        return (address.suitsJdkClient() ? tcp : sockets).send(address, request, token);
    }

    @Override
    public void close() {
        tcp.close();
        sockets.close();
    }
}
