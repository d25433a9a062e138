package dev.praetor.agent.check;

import dev.praetor.agent.local.LocalCheck;

/**
 * A placeholder for a registered check that is no longer allowed to run. Reports critical with the reason. Immutable.
 */
record DisallowedCheck(LocalCheck check, String reason, CheckResultWriter results) implements RunningCheck {

    @Override
    public void start() {
        results.reject(check, reason);
    }

    @Override
    public void stop() {}
}
