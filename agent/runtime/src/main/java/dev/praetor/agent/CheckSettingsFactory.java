package dev.praetor.agent;

import dev.praetor.agent.config.ChecksConfig;
import dev.praetor.base.time.TestSpeedup;
import dev.praetor.check.CheckSettings;
import dev.praetor.check.CheckTls;
import java.util.function.Supplier;

/** Builds the check settings from the configuration. Pure. */
final class CheckSettingsFactory {

    private CheckSettingsFactory() {}

    /**
     * @param tls called for each TLS connection that a check opens
     */
    static CheckSettings from(ChecksConfig checks, Supplier<CheckTls> tls) {
        return new CheckSettings(
                checks.scripts(),
                checks.localScripts(),
                checks.outputMaxSize(),
                checks.discardOutput(),
                TestSpeedup.shorten(checks.deregisterIntervalMinimum()),
                TestSpeedup.shorten(checks.reapInterval()),
                tls);
    }
}
