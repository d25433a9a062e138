package dev.praetor.bench.load;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Drives many HTTP/1.1 connections on the calling thread, with one request in flight on each. Not thread-safe. */
public final class LoadClient implements Closeable {

    private static final int READ_BYTES = 256 * 1024;

    private final Selector selector;
    private final List<Connection> connections = new ArrayList<>();
    private final ByteBuffer input = ByteBuffer.allocate(READ_BYTES);
    private final Latencies latencies;

    /** Creates a client that records the latency of each response. */
    public LoadClient(Latencies latencies) throws IOException {
        this.selector = Selector.open();
        this.latencies = latencies;
    }

    private static final class Connection {
        final int number;
        final SocketChannel channel;
        final SelectionKey key;
        final ResponseParser parser = new ResponseParser(false);

        @Nullable
        ByteBuffer output;

        long sentNanos;

        Connection(int number, SocketChannel channel, SelectionKey key) {
            this.number = number;
            this.channel = channel;
            this.key = key;
        }
    }

    /**
     * Opens connections, spreading them over loopback source addresses because servers limit connections per client.
     */
    public void open(InetSocketAddress address, int count, int perSourceAddress) throws IOException {
        for (int opened = 0; opened < count; opened++) {
            SocketChannel channel = SocketChannel.open();
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            channel.bind(new InetSocketAddress(sourceAddress(connections.size() / perSourceAddress), 0));
            channel.connect(address);
            channel.configureBlocking(false);
            SelectionKey key = channel.register(selector, SelectionKey.OP_READ);
            Connection connection = new Connection(connections.size(), channel, key);
            key.attach(connection);
            connections.add(connection);
        }
    }

    static String sourceAddress(int number) {
        return "127.0." + (1 + number / 250) + "." + (1 + number % 250);
    }

    public int connections() {
        return connections.size();
    }

    /** Sends a request on an idle connection. */
    public void send(int connection, byte[] request) throws IOException {
        send(connections.get(connection), request);
    }

    private void send(Connection connection, byte[] request) throws IOException {
        ByteBuffer output = ByteBuffer.wrap(request);
        connection.sentNanos = System.nanoTime();
        connection.channel.write(output);
        if (output.hasRemaining()) {
            connection.output = output;
            connection.key.interestOps(SelectionKey.OP_READ | SelectionKey.OP_WRITE);
        }
    }

    /**
     * Handles responses until a deadline.
     *
     * @param done polled after each batch of events; returns true to stop early
     * @throws IOException if a connection fails or the server closes it
     */
    public void run(long deadlineNanos, Reaction reaction, java.util.function.BooleanSupplier done) throws IOException {
        while (!done.getAsBoolean()) {
            long remainingNanos = deadlineNanos - System.nanoTime();
            if (remainingNanos <= 0) {
                return;
            }
            selector.select(Math.max(1, remainingNanos / 1_000_000));
            for (SelectionKey key : selector.selectedKeys()) {
                Connection connection = (Connection) key.attachment();
                if (key.isWritable()) {
                    flush(connection);
                }
                if (key.isReadable()) {
                    read(connection, reaction);
                }
            }
            selector.selectedKeys().clear();
        }
    }

    private static void flush(Connection connection) throws IOException {
        ByteBuffer output = connection.output;
        if (output != null) {
            connection.channel.write(output);
            if (output.hasRemaining()) {
                return;
            }
            connection.output = null;
        }
        connection.key.interestOps(SelectionKey.OP_READ);
    }

    private void read(Connection connection, Reaction reaction) throws IOException {
        input.clear();
        if (connection.channel.read(input) < 0) {
            throw new EOFException("the server closed connection " + connection.number);
        }
        input.flip();
        while (connection.parser.read(input)) {
            latencies.add(System.nanoTime() - connection.sentNanos);
            byte[] next = reaction.next(connection.number, connection.parser.status(), connection.parser.index());
            if (next != null) {
                send(connection, next);
            }
        }
    }

    @Override
    public void close() throws IOException {
        for (Connection connection : connections) {
            connection.channel.close();
        }
        selector.close();
    }
}
