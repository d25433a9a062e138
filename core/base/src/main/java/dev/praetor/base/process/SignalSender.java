package dev.praetor.base.process;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Sends signals with the shell's {@code kill}, because the JDK supports only two signals and no process groups.
 * Stateless.
 */
final class SignalSender {

    /** {@code kill} takes milliseconds; this bounds the wait on a stalled machine. */
    private static final int TIMEOUT_SECONDS = 5;

    private static final String KILL_EACH = "kill -s \"$0\" -- \"$@\"";

    private SignalSender() {}

    /** Signals a running program's process group, or only the program if it has not created its group yet. */
    static void toLeader(String signal, long leader) {
        send("kill -s \"$0\" -- \"-$1\" || kill -s \"$0\" -- \"$1\"", signal, List.of(Long.toString(leader)));
    }

    /** Signals the remaining processes of a group, if any. */
    static void toGroup(String signal, long group) {
        send(KILL_EACH, signal, List.of("-" + group));
    }

    /** Signals a process and all descendants that are not orphaned. */
    static void toTree(String signal, ProcessHandle root) {
        toEach(signal, Stream.concat(Stream.of(root), root.descendants()).toList());
    }

    static void toEach(String signal, List<ProcessHandle> processes) {
        // These two need no new process, so they also work at the limit on processes.
        switch (signal) {
            case "KILL" -> processes.forEach(ProcessHandle::destroyForcibly);
            case "TERM" -> processes.forEach(ProcessHandle::destroy);
            default -> {
                List<String> ids = processes.stream()
                        .map(each -> Long.toString(each.pid()))
                        .toList();
                // Without a shell, as on Windows, processes can only be stopped.
                if (!ids.isEmpty() && !send(KILL_EACH, signal, ids) && signal.equals("INT")) {
                    processes.forEach(ProcessHandle::destroy);
                }
            }
        }
    }

    /** Returns false if there is no shell. */
    private static boolean send(String script, String signal, List<String> targets) {
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", script, signal));
        command.addAll(targets);
        try {
            Programs.startSilently(command).waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (IOException noShell) {
            return false;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return true;
    }
}
