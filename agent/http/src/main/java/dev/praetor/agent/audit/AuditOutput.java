package dev.praetor.agent.audit;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** The destination of one sink. Blocking; used by one thread at a time. */
interface AuditOutput extends Closeable {

    /**
     * Writes one or more whole lines from the start of a list, and returns how many.
     *
     * @throws IOException if they were not written; a later call may succeed
     */
    int write(List<byte[]> lines) throws IOException;

    /** Joins the first line and as many more as fit in the size limit. */
    static Batch batch(List<byte[]> lines, long maxBytes) {
        int count = 1;
        int bytes = lines.getFirst().length;
        while (count < lines.size() && bytes + lines.get(count).length <= maxBytes) {
            bytes += lines.get(count++).length;
        }
        ByteBuffer joined = ByteBuffer.allocate(bytes);
        lines.subList(0, count).forEach(joined::put);
        return new Batch(joined.flip(), count);
    }

    /** The content of one write. */
    record Batch(ByteBuffer bytes, int lines) {}
}
