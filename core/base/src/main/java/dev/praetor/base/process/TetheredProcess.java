package dev.praetor.base.process;

import java.io.Closeable;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Starts programs that cannot outlive this process, even if it gets SIGKILL. Needs a POSIX shell.
 *
 * <p>A killed process runs no shutdown hook, but the kernel closes its pipes. So each program has a <em>watcher</em>, a
 * shell that reads a pipe from this process and kills the program when the pipe closes. {@link #start} runs the
 * watcher first, which leaves no moment in which the program is unwatched. The JDK closes its pipe when the program
 * exits, which ends the watcher too.
 */
public final class TetheredProcess {

    /** Kills the program's process group, or only the program if it leads none. */
    private static final String WATCHER = "trap '' HUP INT QUIT TERM; read -r _; kill -KILL -$id || kill -KILL $id";

    /** The program replaces the shell, and so has its ID. */
    private static final String SCRIPT = """
        exec 3<&0 </dev/null
        (id=$$; %s) <&3 >/dev/null 2>&1 &
        exec "$@" 3<&-
        """.formatted(WATCHER);

    private TetheredProcess() {}

    /**
     * Starts a program with empty input. Closing the result's {@linkplain Process#getOutputStream pipe} kills it.
     *
     * @param environment the program's whole environment; it inherits no variable
     * @param output the file that standard output and error are appended to
     */
    public static Process start(List<String> command, Map<String, String> environment, Path directory, Path output)
            throws IOException {
        List<String> watched = new ArrayList<>(List.of("/bin/sh", "-c", SCRIPT, "sh"));
        watched.addAll(command);
        ProcessBuilder builder = new ProcessBuilder(Launcher.grouped(watched))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(output.toFile()));
        builder.environment().clear();
        builder.environment().putAll(environment);
        return builder.start();
    }

    /**
     * Gives a watcher to a program that is already running. Close the result as soon as the program has exited, because
     * another process may then get its ID.
     */
    public static Closeable watch(long id) throws IOException {
        Process watcher = new ProcessBuilder(Launcher.grouped(List.of("/bin/sh", "-c", "id=" + id + "; " + WATCHER)))
                .redirectErrorStream(true)
                .redirectOutput(Redirect.DISCARD)
                .start();
        return watcher::destroyForcibly;
    }
}
