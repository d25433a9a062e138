package dev.praetor.rpc.yamux;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.time.ManualClock;
import dev.praetor.build.Seed;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Connects two sessions with pipes that fragment data and are sometimes unwritable, then runs random opens, writes,
 * closes, resets and reads. Each side must read what the other wrote, in order, losing data only to a reset. No reader
 * may receive more than its window, neither session may end, and both sides must eventually release every stream.
 */
@Tag("slow")
class SessionModelTest {

    private static final byte[] EMPTY = {};

    private final long seed = Seed.VALUE;

    @Test
    void deliversWrittenDataUnderRandomInterleavings() {
        System.err.println("SessionModelTest seed " + seed);
        for (int run = 0; run < Integer.getInteger("praetor.runs", Seed.rounds(20, 60)); run++) {
            new World(seed * 1_000_003 + run).run();
        }
    }

    /** One session and its outbound pipe. */
    private static final class End implements Output, SessionListener {
        final String name;
        final ByteBuf pipe = Unpooled.buffer();
        final Map<Integer, StreamEnd> streamEnds = new HashMap<>();
        final Session session;
        boolean writable = true;

        End(String name, boolean dialer, ManualClock clock) {
            this.name = name;
            this.session = new Session(dialer, YamuxSettings.DEFAULT, this, this, clock::nanoTime);
        }

        @Override
        public void header(int type, int flags, int stream, int length) {
            pipe.writeByte(0).writeByte(type).writeShort(flags).writeInt(stream).writeInt(length);
        }

        @Override
        public void payload(byte[] bytes, int from, int to) {
            pipe.writeBytes(bytes, from, to - from);
        }

        @Override
        public boolean writable() {
            return writable;
        }

        @Override
        public StreamHandler accepted(Stream stream) {
            StreamEnd streamEnd = new StreamEnd(stream);
            streamEnds.put(stream.id(), streamEnd);
            return streamEnd;
        }

        @Override
        public void ended(String reason) {
            throw new AssertionError(name + " ended: " + reason);
        }

        StreamEnd open() {
            StreamEnd streamEnd = new StreamEnd(null);
            streamEnd.stream = session.open(streamEnd);
            streamEnds.put(streamEnd.stream.id(), streamEnd);
            return streamEnd;
        }
    }

    /** One end of a stream. Each byte written is a function of its offset, so the reader can verify it. */
    private static final class StreamEnd implements StreamHandler {
        Stream stream;
        long written;
        long read;
        int unread;
        boolean closed;
        boolean finished;
        boolean broken;

        StreamEnd(Stream stream) {
            this.stream = stream;
        }

        void write(int size) {
            byte[] bytes = content(written, size);
            written += size;
            stream.write(bytes, EMPTY);
        }

        static byte[] content(long offset, int size) {
            byte[] bytes = new byte[size];
            for (int index = 0; index < size; index++) {
                bytes[index] = byteAt(offset + index);
            }
            return bytes;
        }

        static byte byteAt(long offsetInStream) {
            return (byte) (offsetInStream * 31 + (offsetInStream >> 8) * 7);
        }

        @Override
        public void data(ByteBuf bytes, int from, int to) {
            assertThat(finished).isFalse();
            byte[] received = new byte[to - from];
            bytes.getBytes(from, received);
            assertThat(Arrays.mismatch(received, content(read, received.length)))
                    .as("first wrong byte")
                    .isEqualTo(-1);
            read += received.length;
            unread += to - from;
            assertThat(unread).isLessThanOrEqualTo(Frames.INITIAL_WINDOW);
        }

        @Override
        public void finished() {
            finished = true;
        }

        @Override
        public void broken(String reason) {
            broken = true;
        }
    }

    private static final class World {
        final Random random;
        final ManualClock clock = new ManualClock();
        final End[] ends;
        boolean resets;

        World(long seed) {
            random = new Random(seed);
            ends = new End[] {new End("dialer", true, clock), new End("acceptor", false, clock)};
        }

        void run() {
            for (int step = 0; step < 1500; step++) {
                step();
            }
            settle();
            check();
        }

        void step() {
            End end = ends[random.nextInt(2)];
            switch (random.nextInt(12)) {
                case 0 -> {
                    if (end.session.mayOpen()) {
                        end.open();
                    }
                }
                case 1, 2, 3 ->
                    withRandomStream(end, streamEnd -> {
                        if (!streamEnd.closed && streamEnd.stream.pending() < 1_000_000) {
                            streamEnd.write(random.nextInt(random.nextInt(10) == 0 ? 400_000 : 3000));
                        }
                    });
                case 4 ->
                    withRandomStream(end, streamEnd -> {
                        if (random.nextInt(4) == 0) {
                            streamEnd.closed = true;
                            streamEnd.stream.close();
                        }
                    });
                case 5 ->
                    withRandomStream(end, streamEnd -> {
                        if (random.nextInt(40) == 0) {
                            resets = true;
                            streamEnd.broken = true;
                            streamEnd.closed = true;
                            streamEnd.stream.reset();
                        }
                    });
                case 6, 7 -> withRandomStream(end, this::read);
                case 8 -> {
                    end.writable = random.nextBoolean();
                    if (end.writable) {
                        end.session.writable();
                    }
                }
                case 9 -> {
                    clock.advance(Duration.ofMillis(random.nextInt(50)));
                    end.session.tick();
                }
                default -> transfer(end, ends[end == ends[0] ? 1 : 0], 1 + random.nextInt(30_000));
            }
        }

        void withRandomStream(End end, java.util.function.Consumer<StreamEnd> action) {
            List<StreamEnd> all = new ArrayList<>(end.streamEnds.values());
            if (!all.isEmpty()) {
                action.accept(all.get(random.nextInt(all.size())));
            }
        }

        void read(StreamEnd streamEnd) {
            int consumed = random.nextInt(streamEnd.unread + 1);
            streamEnd.unread -= consumed;
            streamEnd.stream.consumed(consumed);
        }

        void transfer(End from, End to, int max) {
            int size = Math.min(max, from.pipe.readableBytes());
            ByteBuf chunk = from.pipe.readBytes(size);
            from.pipe.discardSomeReadBytes();
            to.session.receive(chunk);
            assertThat(chunk.isReadable()).isFalse();
            chunk.release();
        }

        void settle() {
            for (End each : ends) {
                each.writable = true;
                each.session.writable();
                for (StreamEnd streamEnd : each.streamEnds.values()) {
                    if (!streamEnd.closed && random.nextBoolean()) {
                        streamEnd.write(5000);
                    }
                }
            }
            for (int round = 0; round < 400; round++) {
                for (int side = 0; side < 2; side++) {
                    transfer(ends[side], ends[1 - side], Integer.MAX_VALUE);
                    for (StreamEnd streamEnd : ends[side].streamEnds.values()) {
                        streamEnd.stream.consumed(streamEnd.unread);
                        streamEnd.unread = 0;
                    }
                }
            }
        }

        void check() {
            for (int side = 0; side < 2; side++) {
                for (Map.Entry<Integer, StreamEnd> each : ends[side].streamEnds.entrySet()) {
                    StreamEnd local = each.getValue();
                    StreamEnd other = ends[1 - side].streamEnds.get(each.getKey());
                    if (other == null || local.broken || other.broken) {
                        assertThat(resets).isTrue();
                        continue;
                    }
                    assertThat(other.read).isLessThanOrEqualTo(local.written);
                    if (!other.closed) {
                        assertThat(other.read).isEqualTo(local.written);
                        assertThat(other.finished).isEqualTo(local.closed);
                    }
                }
            }
            for (End each : ends) {
                each.streamEnds.values().forEach(streamEnd -> streamEnd.stream.close());
            }
            flushPipes();
            assertThat(ends[0].session.streams()).isZero();
            assertThat(ends[1].session.streams()).isZero();
        }

        void flushPipes() {
            for (int round = 0; round < 400; round++) {
                transfer(ends[0], ends[1], Integer.MAX_VALUE);
                transfer(ends[1], ends[0], Integer.MAX_VALUE);
            }
        }
    }
}
