package dev.praetor.rpc.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.build.Seed;
import dev.praetor.model.request.ResponseHeader;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.rpc.CallHandler;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.rpc.RpcObserver;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Feeds valid and corrupt requests in random fragments, with replies that complete immediately, later or never. Every
 * request before the first corruption must get its response in order, and nothing may throw. Closing the stream must
 * release all memory and cancel all pending calls.
 */
class CallSequenceFuzzTest {

    private static final CallOrigin ORIGIN = new CallOrigin(new InetSocketAddress("127.0.0.1", 1), false);

    private final long seed = Seed.VALUE;
    private final HeapPool incoming = HeapPool.of(HeapShare.RPC_INPUT, 1 << 20);
    private int totalResponses;

    /** A fake stream that sends written data immediately or later. */
    private final class Simulation implements CallSink, CallHandler {
        final Random random;
        final Deque<PendingReply<byte[]>> waiting = new ArrayDeque<>();
        final List<Long> responded = new ArrayList<>();
        final CallSequence sequence;
        int consumed;
        int cancelled;
        boolean drained = true;
        boolean ended;

        Simulation(long seed) {
            random = new Random(seed);
            CallLimits limits = new CallLimits(5_000, incoming, HeapPool.of(HeapShare.RPC_OUTPUT, 1 << 20));
            sequence = new CallSequence(this, ORIGIN, this, ImmediateEventExecutor.INSTANCE, RpcObserver.NONE, limits);
        }

        @Override
        public Reply<byte[]> call(String method, byte[] body, CallOrigin origin) {
            new MsgpackReader(body).skip();
            switch (random.nextInt(5)) {
                case 0, 1 -> {
                    return Reply.of(body);
                }
                case 2 -> {
                    return Reply.failed(new IOException("refused"));
                }
                case 3 -> throw new IllegalStateException("broken handler");
                default -> {
                    PendingReply<byte[]> reply = new PendingReply<>(() -> cancelled++);
                    waiting.add(reply);
                    return reply;
                }
            }
        }

        @Override
        public boolean write(byte[] head, byte[] body) {
            assertThat(ended).isFalse();
            ResponseHeader header = Headers.response(head);
            responded.add(header.seq());
            new MsgpackReader(body).skip();
            drained = random.nextInt(4) > 0;
            return true;
        }

        @Override
        public boolean isDrained() {
            return drained;
        }

        @Override
        public void consumed(int bytes) {
            assertThat(bytes).isNotNegative();
            consumed += bytes;
        }

        @Override
        public void end() {
            assertThat(ended).isFalse();
            ended = true;
        }

        void advance() {
            if (random.nextBoolean() && !waiting.isEmpty()) {
                waiting.remove().succeed(new byte[] {5});
            }
            if (random.nextBoolean() && !drained) {
                drained = true;
                sequence.drained();
            }
        }

        void run() {
            ByteBuf stream = Unpooled.buffer();
            int calls = random.nextInt(12);
            int damagedAt = random.nextInt(3) == 0 ? random.nextInt(12) : Integer.MAX_VALUE;
            for (int call = 0; call < calls; call++) {
                int from = stream.writerIndex();
                stream.writeBytes(Headers.request("Test.Any", call));
                int size = random.nextInt(random.nextInt(4) == 0 ? 2000 : 20);
                stream.writeByte(0xda).writeShort(size).writeZero(size);
                if (call >= damagedAt) {
                    stream.setByte(from + random.nextInt(stream.writerIndex() - from), random.nextInt(256));
                }
            }
            int total = stream.readableBytes();
            while (stream.isReadable()) {
                ByteBuf fragment = stream.readSlice(1 + random.nextInt(Math.min(stream.readableBytes(), 400)));
                sequence.data(fragment, fragment.readerIndex(), fragment.writerIndex());
                advance();
            }
            for (int round = 0; round < 200; round++) {
                advance();
            }
            int intact = Math.min(calls, damagedAt);
            assertThat(responded).hasSizeGreaterThanOrEqualTo(intact);
            for (int call = 0; call < intact; call++) {
                assertThat(responded.get(call)).isEqualTo(call);
            }
            if (damagedAt >= calls) {
                assertThat(consumed).isEqualTo(total);
                assertThat(ended).isFalse();
            }
            totalResponses += responded.size();
            sequence.close();
            assertThat(incoming.reserved()).isZero();
            assertThat(cancelled).isEqualTo(waiting.size());
        }
    }

    @Test
    void respondsInOrderAndReleasesMemoryAfterCorruption() {
        System.err.println("CallSequenceFuzzTest seed " + seed);
        for (int run = 0; run < Integer.getInteger("praetor.runs", 3000); run++) {
            new Simulation(seed * 1_000_003 + run).run();
        }
        assertThat(totalResponses).isGreaterThan(1000);
    }
}
