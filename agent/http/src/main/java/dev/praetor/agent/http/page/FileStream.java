package dev.praetor.agent.http.page;

import dev.praetor.agent.http.Streaming;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executor;

/** Streams a file as fast as the client reads. */
record FileStream(Path file, Executor blocking) implements Streaming {

    private static final int CHUNK_BYTES = 64 << 10;

    @Override
    public Runnable begin(Output output) {
        blocking.execute(() -> send(output));
        return () -> {};
    }

    private void send(Output output) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] chunk = in.readNBytes(CHUNK_BYTES);
            while (chunk.length > 0 && output.put(chunk)) {
                chunk = in.readNBytes(CHUNK_BYTES);
            }
            output.end();
        } catch (IOException e) {
            output.abort();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            output.abort();
        }
    }
}
