package dev.praetor.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Uses virtual time and a socket that accepts only as many bytes as the test allows. */
final class WriteStallDetectorTest {
    private static final int PIECE = 1000;

    private final Socket channel = new Socket();

    /** A socket whose client reads only when the test lets it. */
    private static final class Socket extends EmbeddedChannel {
        private int taken;

        @Override
        protected void doWrite(ChannelOutboundBuffer buffer) {
            while (taken > 0 && buffer.current() instanceof ByteBuf next) {
                int count = Math.min(taken, next.readableBytes());
                buffer.removeBytes(count);
                taken -= count;
            }
        }

        void take(int bytes) {
            taken = bytes;
            flush();
        }
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the test controls when the write completes
    private void writePiece() {
        channel.write(Unpooled.wrappedBuffer(new byte[PIECE]));
    }

    private void waitHalfAMinute() {
        channel.advanceTimeBy(WriteStallDetector.TIMEOUT_SECONDS, TimeUnit.SECONDS);
        channel.runScheduledPendingTasks();
    }

    private WriteStallDetector watchedWith(int pieces) {
        for (int i = 0; i < pieces; i++) {
            writePiece();
        }
        channel.flush();
        WriteStallDetector watch = WriteStallDetector.of(channel);
        watch.afterFlush();
        return watch;
    }

    /** A large response is refilled as it is sent, so the backlog is the same after an hour as at the start. */
    @Test
    void keepsASlowReader() {
        WriteStallDetector watch = watchedWith(3);
        for (int halfMinute = 0; halfMinute < 120; halfMinute++) {
            channel.take(PIECE);
            writePiece();
            channel.flush();
            watch.afterFlush();
            waitHalfAMinute();
            assertThat(channel.isOpen()).isTrue();
        }
    }

    @Test
    void countsPartialWrites() {
        watchedWith(3);
        for (int halfMinute = 0; halfMinute < 5; halfMinute++) {
            channel.take(1);
            waitHalfAMinute();
            assertThat(channel.isOpen()).isTrue();
        }
    }

    @Test
    void closesWhenTheClientStopsReading() {
        WriteStallDetector watch = watchedWith(3);
        channel.take(PIECE);
        waitHalfAMinute();
        writePiece();
        channel.flush();
        watch.afterFlush();
        waitHalfAMinute();
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void stopsOnceEverythingIsSent() {
        watchedWith(3);
        channel.take(3 * PIECE);
        waitHalfAMinute();
        waitHalfAMinute();
        assertThat(channel.isOpen()).isTrue();
    }
}
