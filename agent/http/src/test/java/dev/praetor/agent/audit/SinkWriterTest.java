package dev.praetor.agent.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class SinkWriterTest {

    private final AtomicLong dropped = new AtomicLong();
    private final AtomicInteger written = new AtomicInteger();
    private final CompletableFuture<Void> diskReady = new CompletableFuture<>();

    /** Waits until the disk is ready, and fails on empty lines. */
    private final AuditOutput disk = new AuditOutput() {
        @Override
        public int write(List<byte[]> lines) throws IOException {
            diskReady.join();
            if (lines.getFirst().length == 0) {
                throw new IOException("No space left on device");
            }
            written.incrementAndGet();
            return 1;
        }

        @Override
        public void close() {}
    };

    @Test
    void dropsLinesBeyondSixteenMebibytesWithoutWaiting() {
        byte[] line = new byte[1024 * 1024];
        try (SinkWriter writer = SinkWriter.start("s", disk, dropped::addAndGet)) {
            for (int i = 0; i < 20; i++) {
                writer.offer(line);
            }
            assertThat(dropped).hasValue(4);
            diskReady.complete(null);
        }
        assertThat(written).hasValue(16);
    }

    @Test
    void countsFailedWritesAndContinues() {
        diskReady.complete(null);
        try (SinkWriter writer = SinkWriter.start("s", disk, dropped::addAndGet)) {
            writer.offer(new byte[0]);
            Awaitility.await().until(() -> dropped.get() == 1);
            writer.offer(new byte[1]);
        }
        assertThat(written).hasValue(1);
    }
}
