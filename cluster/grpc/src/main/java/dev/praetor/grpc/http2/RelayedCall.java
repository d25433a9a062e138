package dev.praetor.grpc.http2;

import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Joins a client's call to a stream on a shared connection. {@link #unacknowledged} is confined to the client's event
 * loop, and the other fields to the pool's.
 */
final class RelayedCall implements Http2Client.StreamListener {

    private final RelayPool pool;
    private final Request request;
    private final Responder responder;
    private @Nullable Http2Client connection;
    private int streamId;
    private boolean ended;

    /** The bytes that were passed to the client's connection, but not yet returned to the stream's window. */
    private int unacknowledged;

    RelayedCall(RelayPool pool, Request request, Responder responder) {
        this.pool = pool;
        this.request = request;
        this.responder = responder;
    }

    void start() {
        pool.execute(() -> pool.submit(this));
        responder.onDrained(this::acknowledge);
        responder.onClosed(() -> pool.execute(this::cancel));
    }

    void sendOn(Http2Client shared) {
        Http2Headers headers = new DefaultHttp2Headers(false)
                .method("POST")
                .scheme("http")
                .path(request.metadata().getOrDefault(":path", ""))
                .authority(pool.server().nodeName());
        request.metadata().forEach((name, value) -> {
            if (!name.startsWith(":")) {
                headers.add(name, value);
            }
        });
        connection = shared;
        streamId = shared.request(headers, MessageWriter.frame(request.message()), this);
    }

    private void cancel() {
        ended = true;
        pool.withdraw(this);
        if (connection != null) {
            connection.cancel(streamId);
        }
    }

    private void acknowledge() {
        int bytes = unacknowledged;
        unacknowledged = 0;
        pool.execute(() -> {
            if (connection != null) {
                connection.acknowledge(streamId, bytes);
            }
        });
    }

    @Override
    public void headers(Http2Headers headers, boolean last) {
        if (last) {
            end(ResponseHeaders.status(headers));
            return;
        }
        // One character per byte, so that a value that is not ASCII is written back unchanged.
        Map<String, String> metadata = new HashMap<>();
        headers.forEach(header ->
                metadata.put(header.getKey().toString(), header.getValue().toString()));
        metadata.keySet().removeIf(name -> name.startsWith(":") || name.equals("content-type"));
        toClient(() -> responder.setMetadata(metadata));
    }

    @Override
    public void data(ByteBuf data, boolean last) {
        byte[] bytes = ByteBufUtil.getBytes(data);
        toClient(() -> {
            unacknowledged += bytes.length;
            responder.send(bytes);
        });
    }

    @Override
    public void closed() {
        if (!ended) {
            end(new Status(
                    Code.UNAVAILABLE, "the relayed call to " + pool.server().nodeName() + " ended without a status"));
        }
    }

    void end(Status status) {
        toClient(() -> responder.end(status));
        ended = true;
    }

    /** Always queues the task, so that the order holds when both connections have the same event loop. */
    private void toClient(Runnable task) {
        try {
            if (!ended) {
                responder.loop().execute(task);
            }
        } catch (RejectedExecutionException shutDown) {
            // Stopping the loop has closed the client's connection.
        }
    }
}
