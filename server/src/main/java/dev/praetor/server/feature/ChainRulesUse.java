package dev.praetor.server.feature;

import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryKind;
import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.model.feature.Feature;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import dev.praetor.state.config.TrialState;
import dev.praetor.state.feature.UsedFeatures;
import java.util.function.BooleanSupplier;

/**
 * Gives a config entry write the verdict of {@link Feature#CHAIN_RULES} before that feature's first use, by trying it with
 * both sets of rules. Only a write that the old rules wrongly reject needs the feature. One that they wrongly accept stays
 * out of the log, so a mistake does not prevent a downgrade.
 *
 * <p>The trial does not see writes in flight. If one changes the outcome, all servers still apply the same rules. The log
 * decides a write that fails both trials, because a write in flight may make it valid.
 *
 * @param error why the command must not be proposed, or an empty string
 */
record ChainRulesUse(boolean isNeeded, String error) {

    private static final ChainRulesUse NONE = new ChainRulesUse(false, "");

    /** @param primary false in a secondary datacenter, which must store the entries that an older primary accepted */
    static ChainRulesUse of(Command command, StateSnapshot state, BooleanSupplier primary) {
        if (!affectsChains(command.request()) || UsedFeatures.contains(state, Feature.CHAIN_RULES)) {
            return NONE;
        }
        String error = TrialState.of(state).apply(command);
        boolean passesOldRules =
                TrialState.withUsedFeatures(state).apply(command).isEmpty();
        return new ChainRulesUse(
                error.isEmpty() && !passesOldRules, passesOldRules && primary.getAsBoolean() ? error : "");
    }

    private static boolean affectsChains(Record request) {
        if (!(request instanceof ConfigEntryRequest write) || write.entry() == null) {
            return request instanceof ConfigBatchRequest;
        }
        return switch (EntryKind.of(write.entry().kind())) {
            case PROXY_DEFAULTS,
                    SERVICE_DEFAULTS,
                    SERVICE_ROUTER,
                    SERVICE_SPLITTER,
                    SERVICE_RESOLVER,
                    SERVICE_INTENTIONS,
                    INGRESS_GATEWAY -> true;
            case null, default -> false;
        };
    }
}
