package dev.praetor.agent.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import org.jspecify.annotations.Nullable;

/**
 * The sending side of a connection: one answer at a time, as fast as the client takes it. Owned by the event loop of the connection.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the channel, which channelInactive sees
final class AnswerSender {
    private final Edge edge;
    private final LoopContext loop;
    private final Channel channel;
    /** The large body that is on its way. */
    private @Nullable BodySender body;
    /** The body that comes over time. */
    private @Nullable BodyStream stream;

    private @Nullable Exchange streaming;
    /** Made when bytes first had to wait for the client. */
    private @Nullable DrainWatch drainWatch;

    AnswerSender(Edge edge, LoopContext loop, Channel channel) {
        this.edge = edge;
        this.loop = loop;
        this.channel = channel;
    }

    boolean isBusy() {
        return body != null || stream != null;
    }

    boolean isStreaming() {
        return stream != null;
    }

    /** Writes the head of an answer, and its body as far as the client takes it. */
    void send(RequestHead head, Answer answer, boolean keepAlive) {
        boolean withBody = !head.method().equals("HEAD");
        channel.write(
                loop.writer()
                        .write(
                                channel.alloc(),
                                head,
                                answer,
                                keepAlive,
                                edge.clock().wallMillis(),
                                withBody),
                channel.voidPromise());
        if (withBody && answer.body().length > AnswerWriter.INLINE_BODY) {
            body = new BodySender(answer.body(), loop.sharedBody().of(answer.body(), channel.alloc()));
        }
    }

    /** Sends what a source gives behind a head that was sent. */
    void stream(Exchange exchange, Streaming source, boolean chunked, Runnable wake) {
        BodyStream started = new BodyStream(channel, chunked, wake);
        stream = started;
        streaming = exchange;
        started.begin(source);
    }

    /** Whether the source of the body could not complete it. */
    boolean isBroken() {
        return stream != null && stream.isBroken();
    }

    /** Writes what the client takes now; true when nothing is left. */
    boolean proceed() {
        if (stream != null && stream.send()) {
            endStream();
        }
        if (body != null && body.send(channel)) {
            body = null;
        }
        return !isBusy();
    }

    /** Nothing more is sent: the source of a streamed body stops. */
    void stop() {
        body = null;
        endStream();
    }

    private void endStream() {
        BodyStream ending = stream;
        Exchange of = streaming;
        stream = null;
        streaming = null;
        if (ending != null) {
            ending.stop();
        }
        if (of != null) {
            of.ended();
        }
    }

    void flush() {
        channel.flush();
        if (drainWatch == null && DrainWatch.isNeeded(channel)) {
            drainWatch = DrainWatch.of(channel);
        }
        if (drainWatch != null) {
            drainWatch.afterFlush();
        }
    }

    /**
     * Closes the connection when all is sent.
     *
     * @param unread whether the client may still be sending: the connection then ends by {@link Linger}
     */
    void close(boolean unread) {
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(_ -> {
            if (unread) {
                Linger.begin(channel);
            } else {
                channel.close();
            }
        });
    }
}
