package dev.praetor.state.snapshot;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.zip.CRC32C;

/**
 * The framing of an internal snapshot. A frame is a four-byte big-endian length, a four-byte CRC-32C and the content.
 * Content is returned only if its checksum matches, so callers need not expect corruption.
 */
final class Frames {

    /** The maximum content size in bytes, far above the largest row. */
    static final int MAX_LENGTH = 64 << 20;

    private Frames() {}

    static void write(byte[] content, OutputStream out) throws IOException {
        if (content.length > MAX_LENGTH) {
            throw new IOException("a row of " + content.length + " bytes does not fit into a snapshot");
        }
        DataOutputStream data = new DataOutputStream(out);
        data.writeInt(content.length);
        data.writeInt(checksum(content));
        data.write(content);
        data.flush();
    }

    /**
     * Reads one frame. Memory grows with the bytes actually read, not with the declared length.
     *
     * @throws IOException if the frame is truncated or corrupt
     */
    static byte[] read(InputStream in) throws IOException {
        DataInputStream data = new DataInputStream(in);
        int length;
        int crc;
        try {
            length = data.readInt();
            crc = data.readInt();
        } catch (EOFException end) {
            throw new IOException("snapshot is truncated", end);
        }
        if (length < 0 || length > MAX_LENGTH) {
            throw new IOException(
                    "snapshot is damaged: invalid frame length of " + Integer.toUnsignedString(length) + " bytes");
        }
        byte[] content = in.readNBytes(length);
        if (content.length < length) {
            throw new IOException("snapshot is truncated");
        }
        if (checksum(content) != crc) {
            throw new IOException("snapshot is damaged: wrong checksum");
        }
        return content;
    }

    private static int checksum(byte[] content) {
        CRC32C crc = new CRC32C();
        crc.update(content, 0, content.length);
        return (int) crc.getValue();
    }
}
