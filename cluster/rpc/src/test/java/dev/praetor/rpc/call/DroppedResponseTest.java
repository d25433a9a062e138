package dev.praetor.rpc.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.reply.Reply;
import dev.praetor.rpc.CallHandler;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.rpc.RpcObserver;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server that has memory for an error, but not for the response. */
final class DroppedResponseTest implements CallSink, CallHandler {
    private final List<String> errors = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"Test.Read, rate limit exceeded", "Test.Write, the request may have been applied"})
    void invitesARetryOnlyIfTheCallIsRepeatable(String method, String error) {
        var limits = new CallLimits(
                5_000, HeapPool.of(HeapShare.RPC_INPUT, 1 << 20), HeapPool.of(HeapShare.RPC_OUTPUT, 1 << 20));
        var origin = new CallOrigin(new InetSocketAddress("127.0.0.1", 1), false);
        var sequence = new CallSequence(this, origin, this, ImmediateEventExecutor.INSTANCE, RpcObserver.NONE, limits);
        ByteBuf request = Unpooled.copiedBuffer(Headers.request(method, 1), Headers.emptyMap());
        sequence.data(request, 0, request.writerIndex());
        sequence.close();

        assertThat(errors).singleElement().asString().startsWith(error);
    }

    @Override
    public Reply<byte[]> call(String method, byte[] body, CallOrigin origin) {
        return Reply.of(new byte[1000]);
    }

    @Override
    public boolean isRepeatable(String method) {
        return method.equals("Test.Read");
    }

    @Override
    public boolean write(byte[] head, byte[] body) {
        return body.length < 1000 && errors.add(Headers.response(head).error());
    }

    @Override
    public boolean isDrained() {
        return true;
    }

    @Override
    public void consumed(int bytes) {}

    @Override
    public void end() {}
}
