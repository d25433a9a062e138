package dev.praetor.check;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.process.ChildProcess;
import dev.praetor.base.process.ProcessStreams;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.event.Level;

/**
 * Runs a command. Exit code 0 is passing, 1 is warning and anything else is critical. On timeout, kills the command and
 * its descendants.
 *
 * <p>Java cannot start a process in a group of its own, so a script belongs to the agent's group until {@code setsid}
 * has run. A signal to that group, such as Ctrl-C, then kills it or fails its start. That says nothing about the
 * service, so a run that ends that way right after its start is repeated once, within the same timeout.
 */
public final class ScriptProber implements Prober {

    /** The exit codes after SIGHUP, SIGINT, SIGUSR1, SIGALRM and SIGTERM, which an agent handles. */
    private static final Set<Integer> AGENT_SIGNALS = Set.of(129, 130, 138, 142, 143);

    /** The time that {@code setsid} may need on a busy machine. */
    private static final Duration START_WINDOW = Duration.ofSeconds(2);

    private final List<String> command;
    private final Duration timeout;
    private final int outputMaximum;
    private final CheckLog log;

    public ScriptProber(Probe probe, int outputMaximum, CheckLog log) {
        List<String> args = probe.scriptArgs();
        this.command = args == null ? List.of() : List.copyOf(args);
        this.timeout = probe.effectiveTimeout();
        this.outputMaximum = outputMaximum;
        this.log = log;
    }

    @Override
    public CheckResult probe() throws InterruptedException {
        return run(timeout, true);
    }

    private CheckResult run(Duration limit, boolean mayRepeat) throws InterruptedException {
        long started = System.nanoTime();
        ProgramOutput output = new ProgramOutput(outputMaximum);
        ProcessStreams streams = new ProcessStreams.Piped(new byte[0], output);
        try (ChildProcess process = ChildProcess.start(command, Map.of(), streams)) {
            long running = System.nanoTime();
            if (!process.awaitExit(limit)) {
                return kill(process, output);
            }
            int exitCode = process.await();
            if (mayRepeat && wasKilledAtStart(exitCode, output.text(), Duration.ofNanos(System.nanoTime() - running))) {
                return run(limit.minusNanos(System.nanoTime() - started), false);
            }
            log.write(Level.TRACE, "Check output", "output", output.text());
            return toResult(exitCode, output.text());
        } catch (IOException cause) {
            if (mayRepeat) {
                return run(limit, false);
            }
            String reason = String.valueOf(cause.getMessage());
            log.write(Level.ERROR, "Check failed to invoke", "error", reason);
            return CheckResult.critical(reason);
        }
    }

    static boolean wasKilledAtStart(int exitCode, String output, Duration runTime) {
        return AGENT_SIGNALS.contains(exitCode) && output.isEmpty() && runTime.compareTo(START_WINDOW) < 0;
    }

    /** Maps an exit code to a check result. */
    static CheckResult toResult(int exitCode, String output) {
        return switch (exitCode) {
            case 0 -> CheckResult.passing(output);
            case 1 -> CheckResult.warning(output);
            default -> CheckResult.critical(output);
        };
    }

    private CheckResult kill(ChildProcess process, ProgramOutput captured) throws InterruptedException {
        process.kill();
        // A process stuck in the kernel survives SIGKILL, so wait only briefly and use the output so far.
        process.awaitExit(Duration.ofSeconds(1));
        log.write(Level.WARN, "Timed out running check", "timeout", GoDuration.format(timeout));
        return timedOut(timeout, captured.text());
    }

    static CheckResult timedOut(Duration timeout, String output) {
        String message = "Timed out (" + GoDuration.format(timeout) + ") running check";
        return CheckResult.critical(output.isEmpty() ? message : message + "\n\n" + output);
    }
}
