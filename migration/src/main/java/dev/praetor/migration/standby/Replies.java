package dev.praetor.migration.standby;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/** Lets the coordinator's virtual threads wait for replies. */
public final class Replies {
    private Replies() {}

    /** An interrupt cancels the reply. */
    public static <T> T await(Reply<T> reply) throws IOException {
        BlockingQueue<Outcome<T>> done = new ArrayBlockingQueue<>(1);
        reply.whenDone(done::add);
        try {
            return switch (done.take()) {
                case Outcome.Success<T>(T value) -> value;
                case Outcome.Failure<T>(Throwable cause) -> throw new IOException(cause.getMessage(), cause);
            };
        } catch (InterruptedException stopped) {
            reply.cancel();
            throw interrupted();
        }
    }

    /** Restores the thread's interrupt status, and returns the exception to throw. */
    public static InterruptedIOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("interrupted");
    }
}
