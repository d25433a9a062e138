package dev.praetor.base.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A program and its descendants while they are being stopped. A process is no longer a descendant once its parent has
 * exited, so members are remembered. On Linux, earlier orphans are found by their session. A program in our group shares
 * its session with unrelated processes, so its orphans must also have inherited its marker, an environment variable, or
 * have been seen as descendants. An orphan that has created its own session is a daemon, and no member. Not thread-safe.
 */
final class ProcessFamily {

    static final String MARKER = "PRAETOR_CHILD_ID";

    /** Another user's process cannot be killed, and may fork forever. */
    private static final int MAX_KILL_ROUNDS = 10;

    private final long leader;
    private final @Nullable String marker;
    private final long session;
    private final Set<ProcessHandle> members = new LinkedHashSet<>();

    /**
     * @param marker the value of {@link #MARKER}, or null if the program leads its own session and process group
     * @param seen earlier descendants
     */
    ProcessFamily(ProcessHandle program, @Nullable String marker, Set<ProcessHandle> seen) {
        this.leader = program.pid();
        this.marker = marker;
        session = marker == null ? leader : Status.of(ProcessHandle.current()).session();
        members.add(program);
        seen.stream().filter(each -> Status.of(each).session() == session).forEach(members::add);
        program.descendants().forEach(members::add);
    }

    /** Signals each member once. Some have their own process groups; {@code timeout} creates one, for example. */
    void signal(String name) {
        refresh();
        List<ProcessHandle> outsideGroup = members.stream()
                .filter(member -> marker != null || Status.of(member).group() != leader)
                .toList();
        signalGroup(name);
        SignalSender.toEach(name, outsideGroup);
    }

    boolean isRunning() {
        refresh();
        return !members.isEmpty();
    }

    /** Searches again after each round, because a member can fork between the search and its death. */
    void kill() {
        Set<ProcessHandle> killed = new LinkedHashSet<>();
        for (int round = 0; round < MAX_KILL_ROUNDS; round++) {
            refresh();
            if (!killed.addAll(members)) {
                break;
            }
            members.forEach(ProcessHandle::destroyForcibly);
        }
        signalGroup("KILL");
    }

    /** Also reaches a process that was forked just now. */
    private void signalGroup(String name) {
        if (marker == null) {
            SignalSender.toGroup(name, leader);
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
                && ((status.session() == session && (marker == null || hasMarker(process)))
                        || process.parent().filter(members::contains).isPresent());
    }

    private boolean hasMarker(ProcessHandle process) {
        return read(process, "environ").contains(MARKER + "=" + marker);
    }

    private static String read(ProcessHandle process, String file) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid(), file), ISO_8859_1);
        } catch (IOException goneOrNotLinux) {
            return "";
        }
    }

    /** The JDK counts a zombie as alive, and in a container without an init process, an orphan stays one forever. */
    private record Status(boolean zombie, long group, long session) {

        private static final Status UNKNOWN = new Status(false, -1, -1);

        static Status of(ProcessHandle process) {
            String stat = read(process, "stat");
            // The name in parentheses is followed by the state, parent, group and session.
            List<String> fields =
                    List.of(stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", 5));
            return fields.size() < 5
                    ? UNKNOWN
                    : new Status(
                            fields.get(0).equals("Z"), Long.parseLong(fields.get(2)), Long.parseLong(fields.get(3)));
        }
    }
}
