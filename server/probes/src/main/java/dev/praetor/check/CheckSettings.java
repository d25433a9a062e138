package dev.praetor.check;

import java.time.Duration;
import java.util.function.Supplier;

/**
 * The agent's health check settings (config.md section 5).
 *
 * @param enableScriptChecks whether script checks from any source may run; default false
 * @param enableLocalScriptChecks whether script checks from config files may run; default false
 * @param outputMaxSize the maximum output per check in bytes; at least 1, default 4096
 * @param discardOutput whether to discard output; default false
 * @param deregisterIntervalMinimum the minimum time a check must be critical before its service is deregistered;
 *     default one minute
 * @param reapInterval how often to look for services to deregister; default 30 seconds
 * @param earlyProbes whether checks also run when they are new and when their local ports change; default true
 * @param tls called for each TLS connection that a check opens
 */
public record CheckSettings(
        boolean enableScriptChecks,
        boolean enableLocalScriptChecks,
        int outputMaxSize,
        boolean discardOutput,
        Duration deregisterIntervalMinimum,
        Duration reapInterval,
        boolean earlyProbes,
        Supplier<CheckTls> tls) {

    public static final CheckSettings DEFAULTS = new CheckSettings(
            false, false, 4096, false, Duration.ofMinutes(1), Duration.ofSeconds(30), true, () -> CheckTls.PLAIN);

    /** Returns a check's output limit in bytes. */
    public int outputMaximum(Probe probe) {
        return Output.maximum(probe.outputMaxSize(), outputMaxSize);
    }
}
