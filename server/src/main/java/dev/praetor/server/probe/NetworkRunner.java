package dev.praetor.server.probe;

import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Timers;
import dev.praetor.check.CheckCidrs;
import dev.praetor.check.CheckLog;
import dev.praetor.check.CheckResult;
import dev.praetor.check.CheckType;
import dev.praetor.check.Dialer;
import dev.praetor.check.NetworkProbers;
import java.util.function.Consumer;

/** Runs the probers of client agents, each probe on its own virtual thread. */
record NetworkRunner(Timers timers) implements ProbeRunner {

    @Override
    public Runnable start(CheckType check, CheckCidrs allowed, int outputMaxSize, Consumer<CheckResult> done) {
        Thread thread = Thread.ofVirtual()
                .name("probe")
                .start(() -> Tasks.run("probe", () -> done.accept(probe(check, allowed, outputMaxSize))));
        // Interrupting a virtual thread closes the socket that it is waiting for.
        return thread::interrupt;
    }

    private CheckResult probe(CheckType check, CheckCidrs allowed, int outputMaxSize) {
        try {
            CheckResult result = new NetworkProbers(timers, Dialer.restrictedTo(allowed))
                    .create(check, outputMaxSize, CheckLog.SILENT)
                    .probe();
            return new CheckResult(
                    result.status(),
                    UrlSecrets.removeFrom(result.output(), check.probe().http()));
        } catch (InterruptedException | RuntimeException | Error cause) {
            // The message might quote the definition.
            return CheckResult.critical(
                    "Check failed to run: " + cause.getClass().getName());
        }
    }
}
