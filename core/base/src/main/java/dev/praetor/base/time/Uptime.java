package dev.praetor.base.time;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Linux's uptime, which unlike its monotonic clock keeps running while the machine is suspended. */
final class Uptime {

    private Uptime() {}

    /** Returns the uptime's lead over the monotonic clock, or 0 on other systems. */
    static long suspendedMillis() {
        try {
            String seconds = Files.readString(Path.of("/proc/uptime")).split(" ", 2)[0];
            return Math.round(Double.parseDouble(seconds) * 1000) - System.nanoTime() / 1_000_000;
        } catch (IOException | NumberFormatException unknown) {
            return 0;
        }
    }
}
