package dev.praetor.gossip.swim;

import dev.praetor.gossip.codec.CodecException;
import dev.praetor.gossip.codec.ErrorMessage;
import dev.praetor.gossip.codec.Message;
import dev.praetor.gossip.codec.PushPull;
import dev.praetor.gossip.codec.StreamReader;
import dev.praetor.gossip.codec.StreamWriter;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages over outbound streams. Encoding and decoding run off the pool's thread, and responses are delivered on
 * it. Thread-safe.
 */
final class Streams {

    /**
     * The result of a stream request.
     *
     * @param message the response, or {@code null} if there was none
     * @param connected whether the connection was established
     * @param reason the error if there was no response, otherwise empty
     */
    record Response(@Nullable Message message, boolean connected, String reason) {}

    private final PoolContext context;
    private final Transport transport;
    private final StreamWriter writer;
    private final StreamReader reader;

    Streams(PoolContext context, Transport transport, StreamWriter writer, StreamReader reader) {
        this.context = context;
        this.transport = transport;
        this.writer = writer;
        this.reader = reader;
    }

    /** Encodes a message. */
    byte[] write(Message message) {
        byte[] bytes = writer.write(message);
        context.observer.count(MemberlistObserver.Counter.STREAM_BYTES_SENT, bytes.length);
        if (message instanceof PushPull) {
            context.observer.stateSize(false, bytes.length);
        }
        return bytes;
    }

    /** Decodes a message. */
    Message read(byte[] bytes) throws CodecException {
        if (bytes.length > StreamReader.MAX_BYTES / 10 * 6) {
            context.log.warn(
                    "Remote node state size is (" + bytes.length + ") limit is (" + StreamReader.MAX_BYTES + ")");
        }
        Message message = reader.read(bytes);
        if (message instanceof PushPull) {
            context.observer.stateSize(true, bytes.length);
        }
        return message;
    }

    /** Sends a message and passes the response to {@code done}. */
    void call(String member, InetSocketAddress address, Message message, Duration timeout, Consumer<Response> done) {
        context.observer.count(MemberlistObserver.Counter.STREAMS_OPENED, 1);
        transport.exchange(member, address, () -> write(message), true, timeout, result -> {
            Response response = response(result);
            context.thread.execute(() -> {
                if (!context.isClosed()) {
                    done.accept(response);
                }
            });
        });
    }

    private Response response(Transport.ExchangeResult result) {
        return switch (result) {
            case Transport.ExchangeResult.Failed(boolean connected, String reason) ->
                new Response(null, connected, reason);
            case Transport.ExchangeResult.Answered(byte[] bytes) -> {
                try {
                    Message message = read(bytes);
                    yield message instanceof ErrorMessage(String error)
                            ? new Response(null, true, "remote error: " + error)
                            : new Response(message, true, "");
                } catch (CodecException cause) {
                    yield new Response(null, true, String.valueOf(cause.getMessage()));
                }
            }
        };
    }
}
