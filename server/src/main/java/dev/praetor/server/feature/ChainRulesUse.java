package dev.praetor.server.feature;

import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.model.feature.Feature;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.config.TrialState;
import dev.praetor.state.feature.UsedFeatures;

/**
 * Gives a config entry write the verdict of {@link Feature#CHAIN_RULES} before that feature's first use, by trying it with
 * both sets of rules. Only a write that the old rules wrongly reject needs the feature. One that they wrongly accept stays
 * out of the log, so a mistake does not prevent a downgrade.
 *
 * <p>The trial does not see writes in flight. If one changes the outcome, all servers still apply the same rules.
 *
 * @param error why the command must not be proposed, or an empty string
 */
record ChainRulesUse(boolean isNeeded, String error) {

    private static final ChainRulesUse NONE = new ChainRulesUse(false, "");

    static ChainRulesUse of(Command command, StateSnapshot state) {
        if (!(command.request() instanceof ConfigEntryRequest || command.request() instanceof ConfigBatchRequest)
                || UsedFeatures.contains(state, Feature.CHAIN_RULES)) {
            return NONE;
        }
        String error = TrialState.of(state).apply(command);
        return error.equals(TrialState.withUsedFeatures(state).apply(command))
                ? NONE
                : new ChainRulesUse(error.isEmpty(), error);
    }
}
