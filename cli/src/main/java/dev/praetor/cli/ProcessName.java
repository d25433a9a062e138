package dev.praetor.cli;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Names the process after the launcher, such as {@code consul}, instead of {@code java}. Init scripts and monitors find an
 * agent by that name, as in {@code start-stop-daemon --name consul} and {@code pgrep -x consul}. Works only on Linux.
 */
final class ProcessName {

    private ProcessName() {}

    static void takeFromLauncher() {
        String name = System.getProperty("praetor.command");
        if (name == null) {
            return;
        }
        // The kernel keeps the first 15 bytes, as it does for the name of a binary.
        try (OutputStream file = new FileOutputStream("/proc/self/comm")) {
            file.write(name.getBytes(StandardCharsets.UTF_8));
        } catch (IOException unsupported) {
            // The process keeps its name.
        }
    }
}
