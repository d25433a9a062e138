package dev.praetor.bench.scenario;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** Sleeps between polls. */
final class Pause {

    private Pause() {}

    static void ofMillis(long millis) throws IOException {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", interrupted);
        }
    }
}
