package dev.praetor.agent.exec;

import dev.praetor.base.process.ProcessStreams;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a job's output to numbered keys. After a failed write, the remaining output is discarded. Confined to the
 * job's thread.
 */
final class JobOutput implements ProcessStreams.OutputConsumer {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    private static final int CHUNK_BYTES = 4096;

    private final JobKeys keys;
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    private int chunks;
    private boolean failed;

    JobOutput(JobKeys keys) {
        this.keys = keys;
    }

    @Override
    public void accept(byte[] bytes, int length) {
        int offset = 0;
        while (offset < length) {
            int count = Math.min(length - offset, CHUNK_BYTES - buffer.size());
            buffer.write(bytes, offset, count);
            offset += count;
            if (buffer.size() == CHUNK_BYTES) {
                writeChunk();
            }
        }
    }

    /** Writes the buffered output, and returns whether there was any. */
    boolean flush() {
        boolean pending = buffer.size() > 0;
        if (pending) {
            writeChunk();
        }
        return pending;
    }

    /** Writes the next chunk even if it is empty, which readers take as a heartbeat. */
    void writeChunk() {
        byte[] chunk = buffer.toByteArray();
        buffer.reset();
        if (failed) {
            return;
        }
        try {
            keys.write(String.format("out/%05x", chunks++), chunk);
        } catch (IOException e) {
            failed = true;
            LOG.atError().addKeyValue("error", e.getMessage()).log("failed to write output for remote exec job");
        } catch (InterruptedException e) {
            failed = true;
            Thread.currentThread().interrupt();
        }
    }

    /** Whether output was lost. */
    boolean hasFailed() {
        return failed;
    }
}
