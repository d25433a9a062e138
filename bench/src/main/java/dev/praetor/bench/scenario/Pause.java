package dev.praetor.bench.scenario;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** Sleeps between polls. */
final class Pause {

    private Pause() {}

    /** Sleeps until a reading of {@link System#nanoTime}, to the millisecond. */
    static void until(long nanos) throws IOException {
        ofMillis(TimeUnit.NANOSECONDS.toMillis(nanos - System.nanoTime()));
    }

    static void ofMillis(long millis) throws IOException {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", interrupted);
        }
    }
}
