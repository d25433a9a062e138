package dev.praetor.bench.load;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** Sleeps between polls. */
public final class Pause {

    private Pause() {}

    /** Sleeps until a reading of {@link System#nanoTime}, to the millisecond. */
    public static void until(long nanos) throws IOException {
        ofMillis(TimeUnit.NANOSECONDS.toMillis(nanos - System.nanoTime()));
    }

    public static void ofMillis(long millis) throws IOException {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", interrupted);
        }
    }
}
