package dev.praetor.client.http;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Selects the transport for each address. */
public final class Transports implements Transport {

    static final String INVALID_TOKEN = "the token contains a line break or another invalid character";

    private final Transport tcp;
    private final Transport sockets;

    /**
     * Opens no connections.
     *
     * @param threads runs one task per pending request to an address that the JDK's client does not support
     */
    public Transports(TransportSettings settings, Executor threads) {
        this.tcp = new TcpTransport(settings);
        this.sockets = new SocketTransport(settings, threads);
    }

    @Override
    public CompletableFuture<AgentResponse> send(Address address, Request request, String token, SendGate gate) {
        // The JDK's own error would quote the token.
        if (token.chars().anyMatch(each -> each < ' ' || each == 0x7f || each > 0xff)) {
            throw new IllegalArgumentException(INVALID_TOKEN);
        }
        return (address.isSupportedByJdkClient() ? tcp : sockets).send(address, request, token, gate);
    }

    @Override
    public void close() {
        tcp.close();
        sockets.close();
    }
}
