package dev.praetor.base.process;

import dev.praetor.base.time.Backoff;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A child process that runs a user's command: a script check, a watch handler or the command of a lock. By default it
 * leads its own process group, so signals to that group do not reach this process. Signals sent from here reach all of
 * its descendants.
 *
 * <p>The waiting thread forwards its output, and only one thread may wait at a time. Any thread may send signals.
 *
 * <p>After a normal exit, background descendants with their own output, such as a daemon started by a script, keep
 * running. Any that still hold the child's output a second later are killed, and the pipe is closed.
 *
 * <p>A program with pipes works for this process, and does not get the service manager's variables. One that inherits the
 * streams, such as the job of {@code lock}, is the service itself, and keeps them.
 */
public final class ChildProcess implements AutoCloseable {

    private static final Duration GRACE = Duration.ofSeconds(1);
    private static final Backoff POLL = new Backoff(Duration.ofMillis(1), Duration.ofMillis(50));

    private final Process process;

    /** Whether the program leads its own session and process group. */
    private final boolean grouped;

    private final List<Transfer> transfers;

    private ChildProcess(Process process, boolean grouped, List<Transfer> transfers) {
        this.process = process;
        this.grouped = grouped;
        this.transfers = transfers;
    }

    /**
     * Starts a program.
     *
     * @param command the program and its arguments
     * @param environment variables added to this process's environment
     * @throws IOException with Go's message if it cannot be started
     */
    public static ChildProcess start(List<String> command, Map<String, String> environment, ProcessStreams streams)
            throws IOException {
        return start(command, environment, streams, hasNativePipes(streams));
    }

    /** Starts a program in this process's group, so that a SIGKILL to the group, which cannot be forwarded, ends both. */
    public static ChildProcess startInSameGroup(
            List<String> command, Map<String, String> environment, ProcessStreams streams) throws IOException {
        return launch(command, environment, streams, hasNativePipes(streams), true);
    }

    private static boolean hasNativePipes(ProcessStreams streams) {
        return streams instanceof ProcessStreams.Piped && NativePipe.isAvailable();
    }

    static ChildProcess start(
            List<String> command, Map<String, String> environment, ProcessStreams streams, boolean withNativePipes)
            throws IOException {
        // A program outside the terminal's process group cannot read from it, and a new session has no terminal.
        boolean shared = streams instanceof ProcessStreams.Inherited && Launcher.hasTerminal();
        return launch(command, environment, streams, withNativePipes, shared);
    }

    private static ChildProcess launch(
            List<String> command,
            Map<String, String> environment,
            ProcessStreams streams,
            boolean withNativePipes,
            boolean shared)
            throws IOException {
        if (command.isEmpty() || command.getFirst().isEmpty()) {
            throw new IOException("exec: no command");
        }
        List<String> commandLine = shared ? command : Launcher.grouped(command);
        ProcessBuilder builder = Launcher.builder(commandLine);
        if (streams instanceof ProcessStreams.Piped) {
            ChildEnvironment.removeServiceManager(builder.environment());
        }
        builder.environment().putAll(environment);
        Launcher.requireExecutable(command.getFirst(), builder.environment());
        boolean grouped = commandLine.size() > command.size();
        try {
            return switch (streams) {
                case ProcessStreams.Inherited inherited -> start(builder, grouped, inherited);
                case ProcessStreams.Piped piped when withNativePipes -> start(builder, grouped, piped);
                case ProcessStreams.Piped piped -> startWithStreams(builder, grouped, piped);
            };
        } catch (IOException cause) {
            // The program exists, so only the cause explains this, for example with a limit on open files.
            throw new IOException("fork/exec " + command.getFirst() + ": " + cause.getMessage(), cause);
        }
    }

    private static ChildProcess start(ProcessBuilder builder, boolean grouped, ProcessStreams.Inherited streams)
            throws IOException {
        builder.redirectOutput(Redirect.INHERIT).redirectError(Redirect.INHERIT);
        if (streams.inheritInput()) {
            builder.redirectInput(Redirect.INHERIT);
        }
        Process process = builder.start();
        feed(process, streams.input());
        return new ChildProcess(process, grouped, List.of());
    }

    private static ChildProcess startWithStreams(ProcessBuilder builder, boolean grouped, ProcessStreams.Piped streams)
            throws IOException {
        Process process = builder.redirectErrorStream(streams.isMerged()).start();
        feed(process, streams.input());
        List<Transfer> transfers = new ArrayList<>();
        transfers.add(new Transfer.Output(new StreamPipe(process, process.getInputStream()), streams.output()));
        if (!streams.isMerged()) {
            transfers.add(new Transfer.Output(new StreamPipe(process, process.getErrorStream()), streams.errors()));
        }
        return new ChildProcess(process, grouped, transfers);
    }

    /** Writes the input on its own thread, because a program may print before it reads, or never read. */
    private static void feed(Process process, byte[] input) {
        Thread.ofVirtual().name("program-input").start(() -> {
            try (OutputStream in = process.getOutputStream()) {
                in.write(input);
            } catch (IOException ignored) {
                // the program may exit without reading all of its input
            }
        });
    }

    private static ChildProcess start(ProcessBuilder builder, boolean grouped, ProcessStreams.Piped streams)
            throws IOException {
        List<NativePipe> pipes = new ArrayList<>();
        boolean started = false;
        try {
            NativePipe input = track(NativePipe.toChild(), pipes);
            NativePipe output = track(NativePipe.fromChild(), pipes);
            List<Transfer> transfers = new ArrayList<>();
            transfers.add(new Transfer.Input(input, streams.input()));
            transfers.add(new Transfer.Output(output, streams.output()));
            builder.redirectInput(input.childEnd())
                    .redirectOutput(output.childEnd())
                    .redirectErrorStream(streams.isMerged());
            if (!streams.isMerged()) {
                NativePipe errors = track(NativePipe.fromChild(), pipes);
                transfers.add(new Transfer.Output(errors, streams.errors()));
                builder.redirectError(errors.childEnd());
            }
            ChildProcess child = new ChildProcess(builder.start(), grouped, transfers);
            started = true;
            return child;
        } finally {
            for (NativePipe pipe : pipes) {
                pipe.closeChildEnd();
                if (!started) {
                    pipe.close();
                }
            }
        }
    }

    private static NativePipe track(NativePipe pipe, List<NativePipe> pipes) {
        pipes.add(pipe);
        return pipe;
    }

    /** The program's process ID. */
    public long id() {
        return process.pid();
    }

    /**
     * Waits for the program to exit and its output to drain. Returns the exit value, which is 128 plus the signal
     * number for a signal.
     */
    public int await() throws InterruptedException {
        awaitExitUntil(null);
        return process.exitValue();
    }

    /** Waits up to the given time for the program to exit and its output to drain. Returns whether it exited. */
    public boolean awaitExit(Duration timeout) throws InterruptedException {
        return awaitExitUntil(System.nanoTime() + timeout.toNanos());
    }

    private boolean awaitExitUntil(@Nullable Long deadline) throws InterruptedException {
        long idlePolls = 0;
        while (process.isAlive()) {
            long remaining = deadline == null ? Long.MAX_VALUE : deadline - System.nanoTime();
            if (remaining <= 0) {
                return false;
            }
            if (pump()) {
                idlePolls = 0;
                continue;
            }
            long pause = POLL.exact(++idlePolls).toNanos();
            process.waitFor(isDrained() ? remaining : Math.min(pause, remaining), TimeUnit.NANOSECONDS);
        }
        finish();
        return true;
    }

    /** Forwards the available data and returns whether there was any. */
    private boolean pump() {
        boolean moved = false;
        for (Transfer transfer : transfers) {
            moved |= transfer.pump();
        }
        return moved;
    }

    private boolean isDrained() {
        return transfers.stream().allMatch(Transfer::isDone);
    }

    /** Drains the remaining output and detaches from leftover descendants. */
    private void finish() throws InterruptedException {
        transfers.stream().filter(Transfer.Input.class::isInstance).forEach(Transfer::close);
        long deadline = System.nanoTime() + GRACE.toNanos();
        long idlePolls = 0;
        while (!isDrained()) {
            boolean moved = pump();
            if (System.nanoTime() >= deadline) {
                if (grouped) {
                    SignalSender.toGroup("KILL", process.pid());
                }
                transfers.forEach(Transfer::close);
            } else if (!moved && !isDrained()) {
                Thread.sleep(POLL.exact(++idlePolls));
            }
        }
    }

    /**
     * Signals the program and its descendants, unless it has exited.
     *
     * @param name the signal name without its prefix, such as {@code TERM}
     */
    public void signal(String name) {
        if (!process.isAlive()) {
            return;
        }
        if (grouped) {
            SignalSender.toLeader(name, process.pid());
        } else {
            SignalSender.toTree(name, process.toHandle());
        }
    }

    /**
     * Returns the program together with the processes that it starts. Call it once, right after the start.
     *
     * @param subreaper null if this process is none
     */
    public ProcessFamily family(@Nullable Subreaper subreaper) {
        return new ProcessFamily(process, subreaper);
    }

    /** Kills the program and its descendants. Its output can still be awaited. */
    public void kill() {
        if (!process.isAlive()) {
            return;
        }
        // Some descendants have their own process groups; `timeout` creates one, for example.
        SignalSender.toTree("KILL", process.toHandle());
        if (grouped) {
            SignalSender.toGroup("KILL", process.pid());
        }
        process.toHandle().destroyForcibly();
    }

    /** Kills the program if it is running and closes its pipes. Call it from the waiting thread. */
    @Override
    public void close() {
        kill();
        transfers.forEach(Transfer::close);
    }
}
