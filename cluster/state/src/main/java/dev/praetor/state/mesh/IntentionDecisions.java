package dev.praetor.state.mesh;

import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.config.intention.SourceIntention;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.Intentions;
import dev.praetor.model.mesh.IntentionDecision;
import dev.praetor.state.config.FindIntentions;
import dev.praetor.state.table.StateReader;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether local services may connect. A decision reads at most two config entries.
 *
 * @param defaultAllow the decision if no intention matches
 */
record IntentionDecisions(StateReader state, boolean defaultAllow) {

    IntentionDecision between(String source, String destination) {
        IntentionDecision specific = decide(FindIntentions.entry(state, destination), source);
        return specific == null ? fallback(source) : specific;
    }

    /** Returns the decision for destinations whose own entry does not match the source. */
    IntentionDecision fallback(String source) {
        IntentionDecision wildcard = decide(FindIntentions.entry(state, Intentions.ALL), source);
        return wildcard == null ? new IntentionDecision(defaultAllow, false, "", false, defaultAllow) : wildcard;
    }

    /** Returns the decision of one entry, or null if it does not match the source. */
    @Nullable
    IntentionDecision decide(@Nullable ServiceIntentionsConfigEntry entry, String source) {
        if (entry == null || entry.sources() == null) {
            return null;
        }
        SourceIntention wildcard = null;
        for (SourceIntention each : entry.sources()) {
            if (!each.peer().isEmpty() || !each.samenessGroup().isEmpty()) {
                continue;
            }
            if (each.name().equals(Intentions.ALL)) {
                wildcard = each;
            } else if (each.name().equals(source)) {
                return decision(entry, each, !entry.name().equals(Intentions.ALL));
            }
        }
        return wildcard == null ? null : decision(entry, wildcard, false);
    }

    private IntentionDecision decision(ServiceIntentionsConfigEntry entry, SourceIntention source, boolean exact) {
        Map<String, String> meta = Intentions.meta(entry, source);
        return new IntentionDecision(
                source.action().equals(Intention.ALLOW),
                source.permissions() != null && !source.permissions().isEmpty(),
                meta == null ? "" : meta.getOrDefault("external-source", ""),
                exact,
                defaultAllow);
    }
}
