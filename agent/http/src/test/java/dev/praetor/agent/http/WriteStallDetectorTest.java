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
    private static final int CHUNK_SIZE = 1000;

    private final Socket channel = new Socket();

    /** A socket whose client reads only when the test lets it. */
    private static final class Socket extends EmbeddedChannel {
        private int writable;

        @Override
        protected void doWrite(ChannelOutboundBuffer buffer) {
            while (writable > 0 && buffer.current() instanceof ByteBuf next) {
                int count = Math.min(writable, next.readableBytes());
                buffer.removeBytes(count);
                writable -= count;
            }
        }

        void acceptBytes(int bytes) {
            writable = bytes;
            flush();
        }
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the test controls when the write completes
    private void writeChunk() {
        channel.write(Unpooled.wrappedBuffer(new byte[CHUNK_SIZE]));
    }

    private void advanceOneTimeout() {
        advance(WriteStallDetector.TIMEOUT_SECONDS);
    }

    private void advance(long seconds) {
        for (int second = 0; second < seconds; second++) {
            channel.advanceTimeBy(1, TimeUnit.SECONDS);
            channel.runScheduledPendingTasks();
        }
    }

    private WriteStallDetector detectorWithBacklog(int chunks) {
        for (int i = 0; i < chunks; i++) {
            writeChunk();
        }
        channel.flush();
        WriteStallDetector detector = WriteStallDetector.of(channel);
        detector.afterFlush();
        return detector;
    }

    /** A large response is refilled as it is sent, so the backlog is the same after an hour as at the start. */
    @Test
    void keepsASlowReader() {
        WriteStallDetector detector = detectorWithBacklog(3);
        for (int halfMinute = 0; halfMinute < 120; halfMinute++) {
            channel.acceptBytes(CHUNK_SIZE);
            writeChunk();
            channel.flush();
            detector.afterFlush();
            advanceOneTimeout();
            assertThat(channel.isOpen()).isTrue();
        }
    }

    @Test
    void countsPartialWrites() {
        detectorWithBacklog(3);
        for (int halfMinute = 0; halfMinute < 5; halfMinute++) {
            channel.acceptBytes(1);
            advanceOneTimeout();
            assertThat(channel.isOpen()).isTrue();
        }
    }

    @Test
    void closesWhenTheClientStopsReading() {
        WriteStallDetector detector = detectorWithBacklog(3);
        channel.acceptBytes(CHUNK_SIZE);
        advance(29);
        assertThat(channel.isOpen()).isTrue();
        writeChunk();
        channel.flush();
        detector.afterFlush();
        advance(3);
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void stopsOnceEverythingIsSent() {
        detectorWithBacklog(3);
        channel.acceptBytes(3 * CHUNK_SIZE);
        advanceOneTimeout();
        advanceOneTimeout();
        assertThat(channel.isOpen()).isTrue();
    }
}
