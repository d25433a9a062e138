package dev.praetor.base.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes this process a Linux <em>child subreaper</em>: a descendant whose parent exits becomes its child, instead of a
 * child of init. It suits only a command that runs a single program, because it affects the whole process. Thread-safe.
 *
 * <p>The invariant is that <em>every process that the program has started is a descendant of this process until it has
 * exited</em>. Nothing else identifies them all. {@code su} starts a new session, {@code timeout} a new group and
 * {@code env -i} drops any marker, and polling the tree misses a parent that exits between two polls.
 *
 * <p>An adopted process stays a zombie until this process reaps it, which the JDK does only for its own children. A
 * thread therefore looks at each exited child without consuming its status, and reaps all but the program. That may
 * include a helper of {@link SignalSender}, whose status nobody reads.
 *
 * <p>A shell may leave children behind when it replaces itself with this process, such as the {@code tee} that receives
 * the output. These <em>inherited</em> children and their descendants are not the program's.
 */
public final class Subreaper {

    // Linux's values, on x86-64 and ARM64.
    private static final int PR_SET_CHILD_SUBREAPER = 36;
    private static final int P_ALL = 0;
    private static final int P_PID = 1;
    private static final int WNOHANG = 1;
    private static final int WEXITED = 4;
    private static final int WNOWAIT = 0x1000000;
    private static final int ECHILD = 10;
    private static final int SIGINFO_BYTES = 128;
    private static final int SI_PID_OFFSET = 16;

    private static final int NO_CHILDREN = -1;

    private final MethodHandle waitid;
    private final List<ProcessHandle> inherited;

    /** Keeps zombies in place during a search. Otherwise, it could miss both a process that exits and its new child. */
    private final Object reaping = new Object();

    private Subreaper(MethodHandle waitid) {
        this.waitid = waitid;
        // A search reads the status of every process on the machine.
        this.inherited = hasChildren() ? ProcessHandle.current().descendants().toList() : List.of();
    }

    public static boolean isSupported() {
        return "Linux".equals(System.getProperty("os.name"));
    }

    /**
     * Call it once, before the program starts.
     *
     * @throws IOException if the system rejects the request, as a sandbox may
     */
    @SuppressWarnings("restricted") // the JDK has no other way to call prctl(2) and waitid(2)
    public static Subreaper become() throws IOException {
        MethodHandle waitid;
        int result;
        try {
            Linker linker = Linker.nativeLinker();
            waitid = linker.downcallHandle(
                    linker.defaultLookup().findOrThrow("waitid"),
                    FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT),
                    Linker.Option.captureCallState("errno"));
            result = (int) linker.downcallHandle(
                            linker.defaultLookup().findOrThrow("prctl"),
                            FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                            Linker.Option.firstVariadicArg(1))
                    .invokeExact(PR_SET_CHILD_SUBREAPER, 1L, 0L, 0L, 0L);
        } catch (Throwable failure) {
            throw new IOException("cannot call prctl: " + failure, failure);
        }
        if (result != 0) {
            throw new IOException("the system rejected prctl(PR_SET_CHILD_SUBREAPER)");
        }
        return new Subreaper(waitid);
    }

    /** Reaps adopted processes in the background, for as long as this process has children. */
    void reapAllBut(Process program) {
        Thread.ofPlatform().name("subreaper").daemon().start(() -> {
            for (int id = waitFor(P_ALL, 0, WNOWAIT); id != NO_CHILDREN; id = waitFor(P_ALL, 0, WNOWAIT)) {
                if (id == program.pid() && program.isAlive()) {
                    program.onExit().join();
                } else if (id != 0) {
                    reap(id);
                }
            }
        });
    }

    private void reap(int id) {
        synchronized (reaping) {
            waitFor(P_PID, id, WNOHANG);
        }
    }

    /** Whether any of the program's processes remains. Call it only after the program itself has exited. */
    boolean hasDescendants() {
        // The kernel also knows the processes that /proc hides (hidepid), but it cannot exclude the inherited ones.
        return inherited.isEmpty() ? hasChildren() : !descendants().isEmpty();
    }

    private boolean hasChildren() {
        return waitFor(P_ALL, 0, WNOHANG | WNOWAIT) != NO_CHILDREN;
    }

    /** Returns the program and the processes that it has started. */
    List<ProcessHandle> descendants() {
        List<ProcessHandle> found;
        synchronized (reaping) {
            found = new ArrayList<>(ProcessHandle.current().descendants().toList());
        }
        for (ProcessHandle other : inherited) {
            if (found.remove(other)) {
                found.removeAll(other.descendants().toList());
            }
        }
        return found;
    }

    /** Returns the ID of a child that has exited, 0 if there is none yet, or {@link #NO_CHILDREN}. */
    private int waitFor(int idType, int id, int options) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment errno = arena.allocate(Linker.Option.captureStateLayout());
            MemorySegment info = arena.allocate(SIGINFO_BYTES, Long.BYTES);
            if ((int) waitid.invokeExact(errno, idType, id, info, WEXITED | options) == 0) {
                return info.get(JAVA_INT, SI_PID_OFFSET);
            }
            // With valid arguments, the only other error is an interruption by a signal.
            return errno.get(JAVA_INT, 0) == ECHILD ? NO_CHILDREN : 0;
        } catch (Throwable failure) {
            throw new IllegalStateException("cannot call waitid", failure);
        }
    }
}
