package dev.praetor.cli;

import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Tells whether a stream of this process ends on a screen, where its first lines may be gone before somebody reads them. */
final class Screen {

    private Screen() {}

    /** Whether standard output does. */
    static boolean showsOutput() {
        return isScreen(Path.of("/proc/self/fd/1"));
    }

    /** Whether the error stream does. */
    static boolean showsErrors() {
        return isScreen(Path.of("/proc/self/fd/2"));
    }

    /** Whether an open file does; where the system has no such links, whether this process was started from a screen at all. */
    @SuppressWarnings("SystemConsoleNull") // since JDK 25 it is null again when the streams are redirected
    static boolean isScreen(Path openFile) {
        try {
            Path file = Files.readSymbolicLink(openFile);
            return file.startsWith("/dev/pts") || file.toString().startsWith("/dev/tty");
        } catch (IOException | UnsupportedOperationException noLinks) {
            Console console = System.console();
            return console != null && console.isTerminal();
        }
    }
}
