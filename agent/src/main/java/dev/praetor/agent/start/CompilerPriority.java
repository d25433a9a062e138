package dev.praetor.agent.start;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lowers the priority of the JVM's optimizing compiler, so that a fresh server answers requests first and optimizes in the time that is left. The quick
 * compiler keeps its priority: until it is done with a method, that method is interpreted. The JVM's own option would lower both. Linux only. Stateless.
 */
final class CompilerPriority {

    private static final Logger log = LoggerFactory.getLogger("agent");

    /** The system property that says how much is added to the compiler's nice value. The launcher sets it for servers. */
    private static final String PROPERTY = "praetor.compiler.nice";

    private static final int HIGHEST_NICE = 19;
    private static final Path PROCESS = Path.of("/proc/self");

    /** The name of the compiler's threads in their {@code stat} files, where Linux cuts it to 15 characters. */
    private static final String NAME = "(C2 CompilerThre)";

    /** The place of the nice value among the fields that follow the name in a {@code stat} file, from 0. */
    private static final int NICE_FIELD = 16;

    private CompilerPriority() {}

    /** Lowers it in the background, if the property asks for that. A failure only leaves the priority as it is. */
    static void lower() {
        int steps = Math.min(Integer.getInteger(PROPERTY, 0), HIGHEST_NICE);
        if (steps > 0) {
            Thread.ofPlatform().name("compiler-priority").daemon().start(() -> lowerBy(steps));
        }
    }

    private static void lowerBy(int steps) {
        try {
            List<String> threads = compilerThreads();
            if (!threads.isEmpty()) {
                renice(threads, Math.min(ownNice() + steps, HIGHEST_NICE));
            }
        } catch (IOException failure) {
            log.atDebug().addKeyValue("error", failure.getMessage()).log("The compiler keeps its priority");
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    /** The IDs that Linux has for the compiler's threads. */
    private static List<String> compilerThreads() throws IOException {
        if (!Files.readSymbolicLink(PROCESS)
                .endsWith(Long.toString(ProcessHandle.current().pid()))) {
            throw new IOException("/proc shows the process IDs of another namespace");
        }
        List<String> found = new ArrayList<>();
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(PROCESS.resolve("task"))) {
            for (Path thread : threads) {
                if (isCompiler(thread)) {
                    found.add(thread.getFileName().toString());
                }
            }
        }
        return found;
    }

    private static boolean isCompiler(Path thread) {
        try {
            return Files.readString(thread.resolve("stat")).contains(NAME);
        } catch (IOException ended) {
            return false;
        }
    }

    private static int ownNice() throws IOException {
        String stat = Files.readString(PROCESS.resolve("stat"));
        return Integer.parseInt(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[NICE_FIELD]);
    }

    /** Another process makes the system call, because a filter that forbids the call may kill the caller, as systemd's does. */
    private static void renice(List<String> threads, int nice) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("renice", Integer.toString(nice), "-p"));
        command.addAll(threads);
        int status = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
        if (status != 0) {
            throw new IOException(String.join(" ", command) + " ended with status " + status);
        }
    }
}
