package dev.praetor.server.recovery;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.server.journal.HeavyKeys;

/** The check of {@code doctor} for a key or prefix that fills the history. Pure. */
final class HistoryCheck {

    private HistoryCheck() {}

    /**
     * Names the keys only if the caller could list them.
     *
     * @param keyList whether listing keys requires {@code list} access
     */
    static Observation of(HeavyKeys heavy, Authorizer authorizer, boolean keyList) {
        String full = "The history of keys is full, and about " + heavy.percent() + "% of it comes from ";
        if (!authorizer.allows(
                Resource.KEY,
                keyList ? Access.LIST : Access.READ,
                heavy.keys().name().array())) {
            return Problem.HISTORY_DOMINATED.observed(full + "a key or prefix that this token may not list");
        }
        String name = GoQuote.quote(heavy.keys().name().utf8());
        return Problem.HISTORY_DOMINATED.observed(
                full + (heavy.keys().prefix() ? "the keys under " : "the key ") + name, name);
    }
}
