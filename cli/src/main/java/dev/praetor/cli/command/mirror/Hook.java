package dev.praetor.cli.command.mirror;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoExec;
import dev.praetor.cli.command.kv.FixedReasons;
import dev.praetor.cli.process.CommandProcess;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * The command of {@code -check} or {@code -reload}. Its output goes only to the mirror's own streams.
 *
 * @param script empty if the flag was not given
 */
record Hook(String flag, String script, Duration timeout, Terminal terminal) {

    /**
     * The exit code with which a reload says that the program is not running. The usual codes for that, 3 and 7, also
     * mean that {@code systemctl is-active} or {@code curl} found the program broken after a reload.
     */
    private static final int NOT_RUNNING = 199;

    private static final Duration GUARD_INTERVAL = Duration.ofSeconds(1);

    /** Called repeatedly during a slow command. Throws if the command's version is no longer wanted. */
    interface Guard {
        Guard NONE = () -> {};

        void check() throws RejectedException;
    }

    boolean isSet() {
        return !script.isBlank();
    }

    /** Runs a check, if there is one. A timeout, the guard or an interrupt kills it with its descendants. */
    void check(Notes notes, Guard guard) throws RejectedException, InterruptedException {
        if (isSet()) {
            requireSuccess(execute(Map.of("PRAETOR_STAGED", notes.version().toString()), notes, guard), notes);
        }
    }

    /** Runs a reload, and returns false if it says that the program is not running. */
    boolean runUnlessStopped(Notes notes, Guard guard) throws RejectedException, InterruptedException {
        int code = execute(Map.of(), notes, guard);
        if (code == NOT_RUNNING) {
            return false;
        }
        requireSuccess(code, notes);
        return true;
    }

    private void requireSuccess(int code, Notes notes) throws RejectedException {
        if (code != 0) {
            throw failure("failed with exit code " + code + notes.location());
        }
    }

    private int execute(Map<String, String> variables, Notes notes, Guard guard)
            throws RejectedException, InterruptedException {
        Map<String, String> environment = new HashMap<>(variables);
        environment.put(Notes.VARIABLE, notes.path().toString());
        // SHELL is ignored, because systemd sets it to a service account's shell, which is usually nologin.
        List<String> command = GoExec.shell(Map.of(), script);
        try (CommandProcess process =
                CommandProcess.start(terminal, command, false, environment, new CommandProcess.Input.None())) {
            return await(process, guard);
        } catch (IOException e) {
            throw failure("could not start: " + e.getMessage());
        }
    }

    private int await(CommandProcess process, Guard guard) throws RejectedException, InterruptedException {
        long started = System.nanoTime();
        while (true) {
            long left = timeout.toNanos() - (System.nanoTime() - started);
            OptionalInt code = process.await(Duration.ofNanos(Math.clamp(left, 1, GUARD_INTERVAL.toNanos())));
            if (code.isPresent()) {
                return code.getAsInt();
            }
            if (left <= GUARD_INTERVAL.toNanos()) {
                throw failure("timed out after " + GoDuration.format(timeout));
            }
            guard.check();
        }
    }

    /**
     * Names only the program, because its arguments and variables may include a password. {@link FixedReasons} must match
     * the wording.
     */
    private RejectedException failure(String problem) {
        String program = script.strip().split("\\s", 2)[0];
        return new RejectedException(
                flag + (program.matches(FixedReasons.PROGRAM) ? " (" + program + ") " : " ") + problem);
    }
}
