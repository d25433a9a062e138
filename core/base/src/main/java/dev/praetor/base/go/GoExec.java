package dev.praetor.base.go;

import dev.praetor.base.Platform;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The messages of Go's {@code os/exec}, and Consul's shell invocation. */
public final class GoExec {

    private static final int KILLED_BY_SIGNAL = 128;
    private static final int HIGHEST_SIGNAL = 64;

    private GoExec() {}

    /** Explains why a program could not be started. Accesses the file system. */
    public static String startFailure(String program) {
        if (program.indexOf('/') < 0) {
            return "exec: \"" + program + "\": executable file not found in $PATH";
        }
        Path file = Path.of(program);
        if (!Files.exists(file)) {
            return "fork/exec " + program + ": no such file or directory";
        }
        return Files.isExecutable(file) && Files.isRegularFile(file)
                ? "fork/exec " + program + ": exec format error"
                : "fork/exec " + program + ": permission denied";
    }

    /**
     * Describes the exit of a failed program.
     *
     * @param status the exit value of {@code Process}, which is 128 plus the signal number for a signal
     */
    public static String exitText(int status) {
        return switch (status - KILLED_BY_SIGNAL) {
            case 1 -> "signal: hangup";
            case 2 -> "signal: interrupt";
            case 3 -> "signal: quit";
            case 6 -> "signal: aborted";
            case 9 -> "signal: killed";
            case 11 -> "signal: segmentation fault";
            case 13 -> "signal: broken pipe";
            case 15 -> "signal: terminated";
            default -> "exit status " + status;
        };
    }

    /** Whether an exit value of {@code Process} means that a signal killed the process, or a shell's last command. */
    public static boolean isSignal(int status) {
        return status > KILLED_BY_SIGNAL && status <= KILLED_BY_SIGNAL + HIGHEST_SIGNAL;
    }

    /** Returns the command that runs a script with {@code $SHELL}, or else {@code /bin/sh}; on Windows, {@code cmd}. */
    public static List<String> shell(Map<String, String> environment, String script) {
        if (Platform.current() == Platform.WINDOWS) {
            return List.of("cmd", "/C", script);
        }
        String shell = environment.getOrDefault("SHELL", "");
        return List.of(shell.isEmpty() ? "/bin/sh" : shell, "-c", script);
    }
}
