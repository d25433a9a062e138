package dev.praetor.migration.standby;

import dev.praetor.base.reply.Reply;
import java.io.IOException;
import java.io.InterruptedIOException;

/** Lets the coordinator's virtual threads wait for replies. */
public final class Replies {
    private Replies() {}

    /** An interrupt cancels the reply. */
    public static <T> T await(Reply<T> reply) throws IOException {
        try {
            return reply.await();
        } catch (InterruptedException stopped) {
            throw interrupted();
        }
    }

    /** Restores the thread's interrupt status, and returns the exception to throw. */
    public static InterruptedIOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("interrupted");
    }
}
