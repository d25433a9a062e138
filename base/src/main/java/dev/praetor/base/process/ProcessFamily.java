package dev.praetor.base.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A program and its descendants while they are being stopped. A process is no longer a descendant once its parent has
 * exited, so members are remembered. On Linux, earlier orphans are found by their session. Not thread-safe.
 */
final class ProcessFamily {

    private final long leader;
    private final boolean grouped;
    private final Set<ProcessHandle> members = new LinkedHashSet<>();

    /** @param grouped whether the program leads its own session and process group */
    ProcessFamily(ProcessHandle program, boolean grouped) {
        this.leader = program.pid();
        this.grouped = grouped;
        members.add(program);
        program.descendants().forEach(members::add);
    }

    boolean isRunning() {
        refresh();
        return !members.isEmpty();
    }

    void kill() {
        refresh();
        members.forEach(ProcessHandle::destroyForcibly);
        if (grouped) {
            // This also reaches a process that was forked just now.
            SignalSender.killGroup(leader);
        }
    }

    /** Removes before it adds, so that it cannot miss the child of a member that forks and exits meanwhile. */
    private void refresh() {
        members.removeIf(member -> !member.isAlive() || Status.of(member).zombie());
        ProcessHandle.allProcesses().filter(this::belongs).forEach(members::add);
    }

    private boolean belongs(ProcessHandle process) {
        Status status = Status.of(process);
        return !status.zombie()
                && ((grouped && status.session() == leader)
                        || process.parent().filter(members::contains).isPresent());
    }

    /** The JDK counts a zombie as alive, and in a container without an init process, an orphan stays one forever. */
    private record Status(boolean zombie, long session) {

        private static final Status UNKNOWN = new Status(false, -1);

        static Status of(ProcessHandle process) {
            try {
                String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"), ISO_8859_1);
                // The name in parentheses is followed by the state, parent, group and session.
                List<String> fields = List.of(
                        stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", 5));
                return fields.size() < 5
                        ? UNKNOWN
                        : new Status(fields.get(0).equals("Z"), Long.parseLong(fields.get(3)));
            } catch (IOException goneOrNotLinux) {
                return UNKNOWN;
            }
        }
    }
}
