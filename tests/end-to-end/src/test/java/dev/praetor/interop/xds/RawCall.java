package dev.praetor.interop.xds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.protobuf.MessageWriter;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A gRPC call whose messages are bytes. */
public final class RawCall extends ClientCall.Listener<byte[]> implements AutoCloseable {

    private static final MethodDescriptor.Marshaller<byte[]> BYTES = new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    };

    private final ClientCall<byte[], byte[]> call;
    private final BlockingQueue<byte[]> messages = new LinkedBlockingQueue<>();
    private final CompletableFuture<Status> status = new CompletableFuture<>();

    public RawCall(Channel channel, String method, String token) {
        call = channel.newCall(
                MethodDescriptor.newBuilder(BYTES, BYTES)
                        .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                        .setFullMethodName(method)
                        .build(),
                CallOptions.DEFAULT);
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("x-consul-token", Metadata.ASCII_STRING_MARSHALLER), token);
        call.start(this, headers);
        call.request(Integer.MAX_VALUE);
    }

    public RawCall send(MessageWriter message) {
        call.sendMessage(message.toByteArray());
        return this;
    }

    public RawCall finish() {
        call.halfClose();
        return this;
    }

    public byte[] next() throws InterruptedException {
        byte[] message = messages.poll(60, TimeUnit.SECONDS);
        assertThat(message).as("a response; the status is %s", status).isNotNull();
        return Objects.requireNonNull(message);
    }

    /** Waits for the call to end, and returns its code and message. */
    public String end() {
        Status ended = status.orTimeout(60, TimeUnit.SECONDS).join();
        return ended.getCode() + ": " + ended.getDescription();
    }

    public boolean hasEnded() {
        return status.isDone();
    }

    public boolean hasMessage() {
        return !messages.isEmpty();
    }

    @Override
    public void onMessage(byte[] message) {
        messages.add(message);
    }

    @Override
    public void onClose(Status ended, Metadata trailers) {
        status.complete(ended);
    }

    @Override
    public void close() {
        call.cancel("closed", null);
    }
}
