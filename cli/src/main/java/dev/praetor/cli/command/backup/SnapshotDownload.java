package dev.praetor.cli.command.backup;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.Target;
import dev.praetor.protocol.snapshot.SavedSnapshot;
import dev.praetor.state.snapshot.archive.ArchiveException;
import dev.praetor.state.snapshot.archive.ArchiveReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Streams a new snapshot from the agent and verifies its checksums on the way. Thread-safe. */
record SnapshotDownload(AgentConnection agent, boolean stale) implements SavedSnapshot.Archive {

    @Override
    public void writeTo(OutputStream out) throws IOException {
        Pipe pipe = Pipe.open();
        AtomicReference<@Nullable String> downloadError = new AtomicReference<>();
        Thread download =
                Thread.ofVirtual().name("snapshot-download").start(() -> download(pipe.sink(), downloadError));
        try (InputStream in = new CopyingInput(Channels.newInputStream(pipe.source()), out)) {
            ArchiveReader.read(in, _ -> {});
        } catch (ArchiveException invalid) {
            // A failed download also truncates the archive, and its error is the useful one.
            throw new IOException(Objects.requireNonNullElse(downloadError.get(), invalid.getMessage()), invalid);
        } finally {
            download.interrupt();
        }
    }

    /** Sets the error before closing the pipe, so that the reader sees it at the end of the stream. */
    private void download(Pipe.SinkChannel pipe, AtomicReference<@Nullable String> error) {
        Target target = agent.inDatacenter("/v1/snapshot");
        try (OutputStream sink = Channels.newOutputStream(pipe)) {
            try {
                sink.write(agent.client()
                        .get(stale ? target.with("stale", "") : target, sink)
                        .requireSuccess()
                        .body());
            } catch (ClientException failure) {
                if (!Thread.currentThread().isInterrupted()) {
                    error.set(failure.getMessage());
                }
            }
        } catch (IOException closed) {
            // The reader has failed, and reports why.
        }
    }

    /** Copies everything that is read to an output stream. */
    private static final class CopyingInput extends InputStream {
        private final InputStream in;
        private final OutputStream copy;

        CopyingInput(InputStream in, OutputStream copy) {
            this.in = in;
            this.copy = copy;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int count = in.read(buffer, offset, length);
            if (count > 0) {
                copy.write(buffer, offset, count);
            }
            return count;
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
