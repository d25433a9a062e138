package dev.praetor.server.probe;

import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Timers;
import dev.praetor.check.CheckCidrs;
import dev.praetor.check.CheckLog;
import dev.praetor.check.CheckResult;
import dev.praetor.check.CheckType;
import dev.praetor.check.Dialer;
import dev.praetor.check.NetworkProbers;
import dev.praetor.check.UrlDisplay;
import java.util.concurrent.atomic.AtomicBoolean;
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
            AtomicBoolean refused = new AtomicBoolean();
            Dialer dialer = Dialer.restrictedTo(allowed, () -> refused.set(true));
            CheckResult result = new NetworkProbers(timers, dialer, UrlDisplay.ORIGIN)
                    .create(check, outputMaxSize, CheckLog.SILENT)
                    .probe();
            return refused.get() ? CheckResult.notSent(result.output()) : result;
        } catch (InterruptedException | RuntimeException | Error cause) {
            // The message might quote the definition.
            return CheckResult.notSent(
                    "Check failed to run: " + cause.getClass().getName());
        }
    }
}
