package dev.praetor.server.probe;

import dev.praetor.check.CheckCidrs;
import dev.praetor.check.CheckResult;
import dev.praetor.check.CheckType;
import java.util.function.Consumer;

/** Probes targets. Thread-safe. */
@FunctionalInterface
interface ProbeRunner {

    /**
     * Starts one probe without blocking.
     *
     * @param outputMaxSize the number of response bytes to keep
     * @param done called exactly once, even after an abort, but never from within this call or the abort
     * @return an action that aborts the probe
     */
    Runnable start(CheckType check, CheckCidrs allowed, int outputMaxSize, Consumer<CheckResult> done);
}
