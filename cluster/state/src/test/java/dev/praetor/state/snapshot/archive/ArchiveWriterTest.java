package dev.praetor.state.snapshot.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.model.snapshot.SnapshotMeta;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ArchiveWriterTest {

    /** Closing an encrypting stream would mark the partial snapshot as complete. */
    @Test
    void leavesTheStreamOpenAfterAFailedWrite() throws IOException {
        byte[] state = new byte[1 << 20];
        new Random(1).nextBytes(state);
        SnapshotMeta meta = ArchiveReader.readUnpackedMeta(new ByteArrayInputStream(Variants.meta(1, state.length)));
        FullDisk disk = new FullDisk();
        assertThatThrownBy(() -> ArchiveWriter.write(meta, out -> out.write(state), Instant.EPOCH, disk))
                .isInstanceOf(IOException.class)
                .hasMessage("no space left");
        assertThat(disk.closed).isFalse();
    }

    private static final class FullDisk extends OutputStream {
        private int free = 1000;
        boolean closed;

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (length > free) {
                throw new IOException("no space left");
            }
            free -= length;
        }

        @Override
        public void close() {
            closed = true;
        }
    }
}
