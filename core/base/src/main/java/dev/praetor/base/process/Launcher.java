package dev.praetor.base.process;

import dev.praetor.base.Platform;
import dev.praetor.base.go.GoExec;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Builds the command line that starts a program in its own process group
 * (docs/internals/decisions.md#child-processes-run-in-their-own-groups). Accesses the file system.
 */
final class Launcher {

    private static final List<Path> SETSID = List.of(Path.of("/usr/bin/setsid"), Path.of("/bin/setsid"));

    private Launcher() {}

    /**
     * Returns a command that starts the program as the leader of a new session and process group, or the original
     * command if {@code setsid} is unavailable.
     */
    static List<String> grouped(List<String> command) {
        for (Path setsid : SETSID) {
            if (Files.isExecutable(setsid)) {
                List<String> wrapped = new ArrayList<>();
                wrapped.add(setsid.toString());
                wrapped.addAll(command);
                return wrapped;
            }
        }
        return command;
    }

    /** Prepares a program with the environment that this process was started with. */
    static ProcessBuilder builder(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        ChildEnvironment.restoreLocale(builder.environment());
        return builder;
    }

    /** Whether this process has a controlling terminal. */
    static boolean hasTerminal() {
        try (InputStream terminal = new FileInputStream("/dev/tty")) {
            return terminal.available() >= 0;
        } catch (IOException noTerminal) {
            return false;
        }
    }

    /**
     * @throws IOException with Go's message if the program does not exist, which {@code setsid} could not report
     */
    static void requireExecutable(String program, Map<String, String> environment) throws IOException {
        // Windows has no setsid, and its own search rules.
        if (Platform.current() != Platform.WINDOWS
                && !exists(program, environment.getOrDefault("PATH", "/usr/bin:/bin"))) {
            throw new IOException(GoExec.startFailure(program));
        }
    }

    private static boolean exists(String program, String path) {
        if (program.indexOf('/') >= 0) {
            return isExecutable(Path.of(program));
        }
        for (String directory : path.split(":", -1)) {
            if (isExecutable(Path.of(directory, program))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isExecutable(Path file) {
        return Files.isRegularFile(file) && Files.isExecutable(file);
    }
}
