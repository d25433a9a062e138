package dev.praetor.gossip.swim;

import dev.praetor.gossip.codec.CodecException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Carries packets and streams between the members of a pool. It treats them as opaque bytes, apart from finding where a
 * stream message ends. Thread-safe. Only {@link #close} blocks.
 */
public interface Transport extends AutoCloseable {

    /** Returns the listen address for both packets and streams. */
    InetSocketAddress address();

    /** Starts delivering to the receiver. Call once. Earlier traffic may be lost or delayed. */
    void start(Receiver receiver);

    /** Sends a packet, best effort. */
    void send(InetSocketAddress address, byte[] packet);

    /**
     * Sends one message over a new stream and, if {@code expectResponse} is true, reads the response.
     *
     * @param message supplies the bytes, on a thread that may block
     * @param timeout applies to connecting, and again to the request and response
     * @param done called once, on any thread; errors use Go's wording
     */
    void exchange(
            InetSocketAddress address,
            Supplier<byte[]> message,
            boolean expectResponse,
            Duration timeout,
            Consumer<ExchangeResult> done);

    /** Sends a packet to a member. Its name, which may be empty, matters only to a transport that routes by name. */
    default void send(String member, InetSocketAddress address, byte[] packet) {
        send(address, packet);
    }

    /**
     * Performs an exchange with a member. Its name, which may be empty, matters only to a transport that routes by
     * name.
     */
    default void exchange(
            String member,
            InetSocketAddress address,
            Supplier<byte[]> message,
            boolean expectResponse,
            Duration timeout,
            Consumer<ExchangeResult> done) {
        exchange(address, message, expectResponse, timeout, done);
    }

    /**
     * Resolves a host name.
     *
     * @param done called once, on any thread; an empty address list comes with a reason
     */
    void resolve(String host, Consumer<Resolved> done);

    /** Stops listening and abandons operations in progress. Idempotent. */
    @Override
    void close();

    /** The result of an exchange. */
    sealed interface ExchangeResult {

        /** The response bytes, which are empty if no response was expected. */
        record Answered(byte[] response) implements ExchangeResult {}

        /** A failed exchange. {@code connected} is true if the connection was established. */
        record Failed(boolean connected, String reason) implements ExchangeResult {}
    }

    /** The addresses of a host, or the reason there are none. */
    record Resolved(List<InetAddress> addresses, String reason) {}

    /** Receives inbound traffic. Called from any thread; must not block or throw. */
    interface Receiver {

        /**
         * Handles a packet.
         *
         * @param packet owned by the receiver
         * @param arrivedNanos the arrival time on the pool's clock
         */
        void packet(InetSocketAddress from, byte[] packet, long arrivedNanos);

        /** Handles a complete stream message, or a partial one if the stream ended early. */
        void stream(IncomingStream stream, byte[] message);

        /** Handles a stream whose content is not a valid message. */
        void malformed(IncomingStream stream, CodecException cause);
    }

    /** An inbound stream. Close it by calling exactly one of {@link #respond} and {@link #close}. Thread-safe. */
    interface IncomingStream {

        InetSocketAddress from();

        /**
         * Sends the response and closes the stream.
         *
         * @param message supplies the bytes, on a thread that may block
         * @param closed runs on any thread once the stream is closed
         */
        void respond(Supplier<byte[]> message, Runnable closed);

        void close();
    }
}
