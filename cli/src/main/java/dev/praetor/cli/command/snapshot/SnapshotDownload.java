package dev.praetor.cli.command.snapshot;

import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.StreamedDownload;
import dev.praetor.cli.client.Target;
import dev.praetor.state.snapshot.archive.ArchiveReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Streams a new snapshot from the agent and verifies its checksums on the way. */
public final class SnapshotDownload {

    private SnapshotDownload() {}

    /** Returns the snapshot's index. After a failure, the caller must discard the output. */
    public static long copy(ConsulClient client, Target target, OutputStream out) throws IOException {
        return StreamedDownload.read(
                        client, target, archive -> ArchiveReader.read(new CopyingInput(archive, out), _ -> {}))
                .meta()
                .index();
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
