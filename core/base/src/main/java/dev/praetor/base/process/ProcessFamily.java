package dev.praetor.base.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.praetor.base.time.Backoff;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A program and the processes that it has started, for a caller that must know when all of them have exited. Only a
 * {@link Subreaper} finds them all. Without one, a process whose parent exits before the first signal is missed. Not
 * thread-safe.
 */
public final class ProcessFamily {

    private static final Backoff POLL = new Backoff(Duration.ofMillis(1), Duration.ofMillis(50));

    private final Process program;
    private final @Nullable Subreaper subreaper;

    /** Without a subreaper, the members that have been seen, since the signals break up their tree. */
    private final Set<ProcessHandle> seen = new LinkedHashSet<>();

    ProcessFamily(Process program, @Nullable Subreaper subreaper) {
        this.program = program;
        this.subreaper = subreaper;
        if (subreaper == null) {
            seen.add(program.toHandle());
        } else {
            subreaper.reapAllBut(program);
        }
    }

    /**
     * Signals each member once.
     *
     * @param name the signal name without its prefix, such as {@code TERM}
     */
    public void signal(String name) {
        SignalSender.toEach(name, members());
    }

    /** Waits up to the given time, and returns whether all members have exited. */
    public boolean awaitExit(Duration timeout) {
        return await(timeout, () -> {});
    }

    /**
     * Kills all members, and returns whether they have exited in the given time. Another user's process cannot be
     * killed, and neither can one that waits for a stalled disk.
     */
    public boolean kill(Duration timeout) {
        // A member can fork between the search and its death.
        return await(timeout, () -> signal("KILL"));
    }

    private boolean await(Duration timeout, Runnable eachPoll) {
        long deadline = System.nanoTime() + timeout.toNanos();
        boolean interrupted = false;
        try {
            for (long polls = 1; isRunning(); polls++) {
                eachPoll.run();
                if (System.nanoTime() - deadline >= 0) {
                    return false;
                }
                try {
                    Thread.sleep(POLL.exact(polls));
                } catch (InterruptedException deferred) {
                    interrupted = true;
                }
            }
            return true;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private boolean isRunning() {
        return subreaper == null ? !members().isEmpty() : program.isAlive() || subreaper.hasDescendants();
    }

    /** Returns the members that remain. */
    public List<ProcessHandle> members() {
        if (subreaper != null) {
            return subreaper.descendants();
        }
        seen.removeIf(member -> !member.isAlive() || isZombie(member));
        for (ProcessHandle member : List.copyOf(seen)) {
            if (member.parent().filter(seen::contains).isEmpty()) {
                member.descendants().forEach(seen::add);
            }
        }
        return List.copyOf(seen);
    }

    /** The JDK counts a zombie as alive, and in a container without an init process, an orphan stays one forever. */
    private static boolean isZombie(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc/" + process.pid(), "stat"), ISO_8859_1);
            // The state follows the name, which is in parentheses.
            return stat.startsWith(") Z", stat.lastIndexOf(')'));
        } catch (IOException goneOrNotLinux) {
            return false;
        }
    }
}
