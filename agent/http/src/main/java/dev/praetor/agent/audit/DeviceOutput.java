package dev.praetor.agent.audit;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;

/** Writes to standard output, standard error or nowhere. */
record DeviceOutput(OutputStream out) implements AuditOutput {

    /** A pipe keeps writes of up to this size intact, so that the agent's own log cannot end up inside an event. */
    private static final int PIPE_BUF = 4096;

    /** Uses the inherited descriptors, because the paths cannot be opened if they are sockets, as under systemd. */
    static DeviceOutput of(Path device) {
        return new DeviceOutput(
                switch (device.toString()) {
                    case "/dev/stdout" -> new FileOutputStream(FileDescriptor.out);
                    case "/dev/stderr" -> new FileOutputStream(FileDescriptor.err);
                    default -> OutputStream.nullOutputStream();
                });
    }

    @Override
    public int write(List<byte[]> lines) throws IOException {
        Batch batch = AuditOutput.batch(lines, PIPE_BUF);
        out.write(batch.bytes().array());
        return batch.lines();
    }

    /** Leaves the descriptor open for the agent's log. */
    @Override
    public void close() {}
}
