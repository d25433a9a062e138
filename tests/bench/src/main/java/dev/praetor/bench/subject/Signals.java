package dev.praetor.bench.subject;

import java.io.Closeable;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;

/** Signals processes through one shell, because starting {@code kill} takes too long. Thread-safe. */
public final class Signals implements Closeable {

    private final Writer shell;

    public Signals() throws IOException {
        shell = new ProcessBuilder("sh")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start()
                .outputWriter(StandardCharsets.UTF_8);
    }

    public void pause(long pid) throws IOException {
        send("STOP", pid);
    }

    public void resume(long pid) throws IOException {
        send("CONT", pid);
    }

    /** Sends a signal such as {@code TERM}. */
    public synchronized void send(String signal, long pid) throws IOException {
        shell.write("kill -s " + signal + " " + pid + "\n");
        shell.flush();
    }

    /** The shell exits after sending the remaining signals. */
    @Override
    public synchronized void close() throws IOException {
        shell.close();
    }
}
