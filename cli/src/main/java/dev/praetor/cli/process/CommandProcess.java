package dev.praetor.cli.process;

import dev.praetor.base.go.GoExec;
import dev.praetor.base.process.ChildProcess;
import dev.praetor.base.process.ProcessFamily;
import dev.praetor.base.process.ProcessStreams;
import dev.praetor.base.process.Subreaper;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** A child process that writes to the command's output streams. One thread waits for it; any thread may signal it. */
public final class CommandProcess implements AutoCloseable {

    private final ChildProcess process;

    private CommandProcess(ChildProcess process) {
        this.process = process;
    }

    /** The child's standard input. */
    public sealed interface Input {

        /** Empty input. */
        record None() implements Input {}

        /** The command's own standard input. */
        record Inherit() implements Input {}

        /** A fixed sequence of bytes. */
        record Fixed(byte[] bytes) implements Input {}
    }

    /**
     * Starts a child process.
     *
     * @param arguments the program and its arguments, or the words of a shell command line if {@code shell} is set
     * @param environment variables to add to the command's environment
     * @throws IOException with Go's message if the process cannot be started
     */
    public static CommandProcess start(
            Terminal terminal, List<String> arguments, boolean shell, Map<String, String> environment, Input input)
            throws IOException {
        return new CommandProcess(
                ChildProcess.start(command(terminal, arguments, shell), environment, streams(terminal, input)));
    }

    /** Like {@link #start}, for a child that must not survive when the command's process group is killed. */
    public static CommandProcess startInSameGroup(
            Terminal terminal, List<String> arguments, boolean shell, Map<String, String> environment, Input input)
            throws IOException {
        return new CommandProcess(ChildProcess.startInSameGroup(
                command(terminal, arguments, shell), environment, streams(terminal, input)));
    }

    private static List<String> command(Terminal terminal, List<String> arguments, boolean shell) {
        return shell ? GoExec.shell(terminal.environment(), String.join(" ", arguments)) : arguments;
    }

    private static ProcessStreams streams(Terminal terminal, Input input) throws IOException {
        terminal.out().flush();
        terminal.error().flush();
        boolean inheritsInput = input instanceof Input.Inherit;
        byte[] inputBytes = input instanceof Input.Fixed(byte[] bytes) ? bytes : new byte[0];
        if (terminal.isProcess()) {
            return new ProcessStreams.Inherited(inheritsInput, inputBytes);
        }
        return new ProcessStreams.Piped(
                inheritsInput ? terminal.in().readAllBytes() : inputBytes,
                forwardTo(terminal.out()),
                forwardTo(terminal.error()));
    }

    private static ProcessStreams.OutputConsumer forwardTo(PrintStream stream) {
        return (bytes, length) -> {
            stream.write(bytes, 0, length);
            stream.flush();
        };
    }

    public long id() {
        return process.id();
    }

    /** Waits for the process to exit and for all of its output, and returns the exit status as Java reports it. */
    public int await() throws InterruptedException {
        return process.await();
    }

    /** Like {@link #await}, but returns nothing if the process is still running after the timeout. */
    public OptionalInt await(Duration timeout) throws InterruptedException {
        return process.awaitExit(timeout) ? OptionalInt.of(process.await()) : OptionalInt.empty();
    }

    /**
     * Sends a signal to the process and its descendants.
     *
     * @param name the signal name without {@code SIG}, such as {@code TERM}
     */
    public void signal(String name) {
        process.signal(name);
    }

    /** See {@link ChildProcess#family}. */
    public ProcessFamily family(@Nullable Subreaper subreaper) {
        return process.family(subreaper);
    }

    /** Kills the process and its descendants. */
    public void kill() {
        process.kill();
    }

    /** See {@link ChildProcess#close}. */
    @Override
    public void close() {
        process.close();
    }
}
