package dev.praetor.client.http;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * HTTP/1.1 for the addresses that the JDK's client rejects: Unix sockets, and hosts with an underscore in their name.
 * Each request has a connection and a thread of its own while it runs.
 */
final class SocketTransport implements Transport {

    private final TransportSettings settings;
    private final Executor threads;

    SocketTransport(TransportSettings settings, Executor threads) {
        this.settings = settings;
        this.threads = threads;
    }

    @Override
    public CompletableFuture<AgentResponse> send(Address address, Request request, String token, SendGate gate) {
        byte[] head = head(address, request, token);
        Exchange exchange = new Exchange();
        threads.execute(() -> exchange.run(address, settings, head, request, gate));
        return exchange;
    }

    private byte[] head(Address address, Request request, String token) {
        StringBuilder headers = new StringBuilder();
        settings.headers(token).forEach((name, value) -> headers.append(name + ": " + value + "\r\n"));
        if (request.events() != null) {
            headers.append("Accept: " + AgentResponse.EVENT_STREAM + ", application/json\r\n");
        }
        String head = request.method() + " " + address.prefix() + request.target() + " HTTP/1.1\r\nHost: "
                + address.authority() + "\r\nConnection: close\r\nContent-Length: " + request.body().length
                + "\r\n" + headers + "\r\n";
        return head.getBytes(StandardCharsets.UTF_8);
    }

    private record Streams(InputStream in, OutputStream out) {}

    /** Cancelling this future closes the connection. */
    private static final class Exchange extends CompletableFuture<AgentResponse> {

        private volatile @Nullable SocketChannel connection;

        void run(Address address, TransportSettings settings, byte[] head, Request request, SendGate gate) {
            try {
                Streams streams = connect(address, settings);
                gate.pass();
                OutputStream out = new BufferedOutputStream(streams.out());
                out.write(head);
                out.write(request.body());
                out.flush();
                complete(AgentResponseReader.read(new BufferedInputStream(streams.in()), request.events()));
            } catch (IOException | RuntimeException failure) {
                completeExceptionally(failure);
            } finally {
                disconnect();
            }
        }

        private Streams connect(Address address, TransportSettings settings) throws IOException {
            SocketChannel channel =
                    address.isSocket() ? SocketChannel.open(StandardProtocolFamily.UNIX) : SocketChannel.open();
            connection = channel;
            if (isDone()) {
                throw new ClosedChannelException();
            }
            if (address.isSocket()) {
                channel.connect(UnixDomainSocketAddress.of(address.socket()));
                return new Streams(Channels.newInputStream(channel), Channels.newOutputStream(channel));
            }
            channel.connect(new InetSocketAddress(address.host(), address.port()));
            channel.socket().setTcpNoDelay(true);
            Socket socket = address.isSecure()
                    ? SocketTls.secure(channel.socket(), address.host(), settings)
                    : channel.socket();
            return new Streams(socket.getInputStream(), socket.getOutputStream());
        }

        @Override
        public boolean cancel(boolean mayInterruptIfRunning) {
            boolean cancelled = super.cancel(mayInterruptIfRunning);
            disconnect();
            return cancelled;
        }

        private void disconnect() {
            SocketChannel open = connection;
            try {
                if (open != null) {
                    open.close();
                }
            } catch (IOException alreadyBroken) {
                // A broken connection is already closed.
            }
        }
    }

    @Override
    public void close() {}
}
