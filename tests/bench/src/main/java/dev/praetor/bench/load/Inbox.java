package dev.praetor.bench.load;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The messages that another thread has received for a watcher. Thread-safe. */
public final class Inbox implements Consumer<String> {

    private final BlockingQueue<String> messages = new LinkedBlockingQueue<>();
    private final Duration timeout;

    public Inbox(Duration timeout) {
        this.timeout = timeout;
    }

    @Override
    public void accept(String message) {
        messages.add(message);
    }

    /** Discards messages up to the first that contains a text. */
    public void await(String text) throws IOException {
        try {
            String message;
            do {
                message = messages.poll(timeout.toSeconds(), TimeUnit.SECONDS);
                if (message == null) {
                    throw new IOException("timed out waiting for a message with " + text);
                }
            } while (!message.contains(text));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", interrupted);
        }
    }
}
