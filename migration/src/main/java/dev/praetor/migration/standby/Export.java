package dev.praetor.migration.standby;

import dev.praetor.migration.plan.Effects;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.snapshot.StateStreamWriter;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A point-in-time state in the format of Consul's {@code state.bin}.
 *
 * @param size the length of the stream in bytes
 */
public record Export(StateSnapshot state, long size) implements Effects.State {
    private static final Logger LOG = LoggerFactory.getLogger("agent.server.migration");

    @Override
    public long index() {
        return StateStreamWriter.index(state);
    }

    /** Serializes the state as it is read. The caller must close the stream, which ends early after an error. */
    @Override
    public InputStream open() throws IOException {
        Pipe pipe = Pipe.open();
        Thread.ofVirtual().name("migration-export").start(() -> {
            try (OutputStream out = new BufferedOutputStream(Channels.newOutputStream(pipe.sink()), 1 << 16)) {
                StateStreamWriter.write(state, out);
            } catch (IOException closed) {
                LOG.atDebug().addKeyValue("error", closed.getMessage()).log("state export ended early");
            }
        });
        return Channels.newInputStream(pipe.source());
    }
}
