package dev.praetor.grpc.http2;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps the head of a response and passes its body on. Confined to the thread of its {@link BlockingClient}. */
final class StreamedResponse implements Http2Client.StreamListener {

    private final Consumer<byte[]> sink;
    private @Nullable Http2Head head;
    private boolean done;
    private String error = "http2: the stream ended without a valid response";

    StreamedResponse(Consumer<byte[]> sink) {
        this.sink = sink;
    }

    boolean isDone() {
        return done;
    }

    /** Returns why the stream ended, if it had no head. */
    String error() {
        return error;
    }

    Http2Head headOrThrow(Supplier<IOException> failure) throws IOException {
        if (head == null) {
            throw failure.get();
        }
        return new Http2Head(head.code(), head.status(), head.location(), head.hasLength(), done);
    }

    @Override
    public void headers(Http2Headers headers, boolean last) {
        done |= last;
        String status = String.valueOf(headers.status());
        if (head != null || status.matches("1[0-9]{2}")) {
            // These are trailers or an interim response.
            return;
        }
        if (!status.matches("[2-9][0-9]{2}")) {
            error = "malformed response from server: missing or invalid status pseudo header";
            done = true;
            return;
        }
        int code = Integer.parseInt(status);
        String reason = HttpResponseStatus.valueOf(code).reasonPhrase();
        CharSequence location = headers.get("location");
        // Netty invents a phrase such as "Client Error (499)" for an unknown code, and decodes headers as Latin-1.
        head = new Http2Head(
                code,
                code + " " + (reason.endsWith(")") ? "" : reason),
                location == null
                        ? null
                        : new String(location.toString().getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8),
                headers.contains("content-length"),
                false);
    }

    @Override
    public void data(ByteBuf data, boolean last) {
        if (head != null) {
            sink.accept(ByteBufUtil.getBytes(data));
        }
        done |= last;
    }

    @Override
    public void reset(long errorCode) {
        error = "stream terminated by RST_STREAM with error code: " + errorCode;
    }

    @Override
    public void closed() {
        done = true;
    }
}
