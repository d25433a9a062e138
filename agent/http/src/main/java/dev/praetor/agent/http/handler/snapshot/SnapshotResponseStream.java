package dev.praetor.agent.http.handler.snapshot;

import dev.praetor.agent.http.Streaming;
import dev.praetor.protocol.snapshot.SavedSnapshot;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams a snapshot as it is written, on a dedicated thread that blocks on a slow client. On failure it aborts the
 * connection, so that the client does not mistake a partial snapshot for a complete one.
 */
final class SnapshotResponseStream implements Streaming {

    private static final Logger LOG = LoggerFactory.getLogger("agent.http");

    private static final int CHUNK_BYTES = 64 << 10;

    private final SavedSnapshot.Archive archive;
    private final boolean wrapped;

    /**
     * @param wrapped whether the client expects gzip content encoding around the snapshot
     */
    SnapshotResponseStream(SavedSnapshot.Archive archive, boolean wrapped) {
        this.archive = archive;
        this.wrapped = wrapped;
    }

    @Override
    public Runnable begin(Output output) {
        Thread.ofPlatform().daemon().name("snapshot-sender").start(() -> send(output));
        return () -> {};
    }

    private void send(Output output) {
        try {
            ChunkedOutput chunks = new ChunkedOutput(output);
            if (wrapped) {
                UncompressedGzip gzip = new UncompressedGzip(chunks);
                archive.writeTo(gzip);
                gzip.finish();
            } else {
                archive.writeTo(chunks);
            }
            chunks.send();
            output.end();
        } catch (ClientGoneException gone) {
            LOG.debug("the client disconnected during the snapshot download");
        } catch (IOException | RuntimeException failure) {
            LOG.atError().addKeyValue("error", failure.getMessage()).log("failed to send the snapshot");
            output.abort();
        }
    }

    private static final class ClientGoneException extends IOException {

        private static final long serialVersionUID = 1;
    }

    /** Gzip framing without compression, because the snapshot is already compressed. */
    private static final class UncompressedGzip extends GZIPOutputStream {

        UncompressedGzip(OutputStream out) throws IOException {
            super(out, CHUNK_BYTES);
            def.setLevel(Deflater.NO_COMPRESSION);
        }

        /** Ignores the snapshot writer's flushes. */
        @Override
        public void flush() {}
    }

    /** Buffers bytes into chunks. Flushing does not send a partial chunk. */
    private static final class ChunkedOutput extends OutputStream {

        private final Output output;
        private byte[] chunk = new byte[CHUNK_BYTES];
        private int length;

        ChunkedOutput(Output output) {
            this.output = output;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int count) throws IOException {
            int done = 0;
            while (done < count) {
                int part = Math.min(count - done, CHUNK_BYTES - length);
                System.arraycopy(bytes, offset + done, chunk, length, part);
                length += part;
                done += part;
                if (length == CHUNK_BYTES) {
                    send();
                }
            }
        }

        void send() throws IOException {
            if (length == 0) {
                return;
            }
            byte[] full = length == CHUNK_BYTES ? chunk : Arrays.copyOf(chunk, length);
            chunk = new byte[CHUNK_BYTES];
            length = 0;
            try {
                if (!output.put(full)) {
                    throw new ClientGoneException();
                }
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                throw new ClientGoneException();
            }
        }
    }
}
