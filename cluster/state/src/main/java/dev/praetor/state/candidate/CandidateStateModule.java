package dev.praetor.state.candidate;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.text.Excerpt;
import dev.praetor.model.candidate.Canary;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.candidate.CandidateTransition;
import dev.praetor.model.candidate.CandidateTransitionCodec;
import dev.praetor.model.candidate.StoredCandidate;
import dev.praetor.model.candidate.StoredCandidateCodec;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.kv.Candidates;
import dev.praetor.state.report.ReportStateModule;
import dev.praetor.state.schema.StateModule;
import dev.praetor.state.schema.TableDescriptor;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Transaction;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The commands of candidates. None of them stores a key. */
public final class CandidateStateModule {

    /** Starts a candidate. Returns its {@linkplain #conflict conflict}, or nothing. */
    public static final CommandType START = CommandType.of(
            "START_CANDIDATE",
            103,
            ClusterVersion.V4,
            StoredCandidateCodec.INSTANCE,
            CandidateStateModule::start,
            "fsm.candidate");

    /** Renews or ends a candidate if it is active. Returns nothing. */
    public static final CommandType UPDATE = CommandType.of(
            "UPDATE_CANDIDATE",
            104,
            ClusterVersion.V4,
            CandidateTransitionCodec.INSTANCE,
            CandidateStateModule::update,
            "fsm.candidate");

    public static final StateModule MODULE =
            new StateModule(List.of(TableDescriptor.internal(Candidates.TABLE)), List.of(START, UPDATE));

    private CandidateStateModule() {}

    /**
     * Returns why a candidate cannot start, or null.
     *
     * @param describe names another candidate, with no more detail than the caller may see
     */
    public static @Nullable String conflict(
            StateReader state, Candidate candidate, Function<Candidate, String> describe) {
        if (Candidates.find(state, candidate.id()) != null) {
            return "The candidate ID " + candidate.id() + " was used before. Generate a new one";
        }
        List<Candidate> others = Candidates.active(state).stream()
                .map(StoredCandidate::candidate)
                .toList();
        for (Candidate other : others) {
            if (other.overlaps(candidate.prefix())) {
                return "Another job is trying a change on an overlapping prefix: candidate " + describe.apply(other)
                        + ". Wait until it ends";
            }
        }
        for (Canary canary : candidate.canaries()) {
            if (!ReportStateModule.canTry(state, canary, candidate)) {
                return name(canary)
                        + " cannot be a canary: it has no config report with a Candidate on a changed key. Choose"
                        + " another instance";
            }
            for (Candidate other : others) {
                if (Candidates.hasCanary(other, canary)) {
                    return name(canary) + " is already a canary of candidate " + describe.apply(other)
                            + ". Wait until it ends";
                }
            }
        }
        return others.size() < Candidate.MAX_ACTIVE
                ? null
                : "The limit of " + Candidate.MAX_ACTIVE + " active candidates is reached. Wait until one ends";
    }

    private static String name(Canary canary) {
        return "The instance " + GoQuote.quote(Excerpt.of(canary.serviceId())) + " on node "
                + GoQuote.quote(Excerpt.of(canary.node()));
    }

    private static @Nullable Object start(StoredCandidate row, Transaction transaction) {
        String conflict = conflict(transaction, row.candidate(), Candidate::id);
        if (conflict == null) {
            Candidates.start(transaction, row);
        }
        return conflict;
    }

    private static @Nullable Object update(CandidateTransition update, Transaction transaction) {
        StoredCandidate row = Candidates.find(transaction, update.id());
        if (row == null || !row.candidate().isActive()) {
            return null;
        }
        boolean renewedInTime = update.state().equals(Candidate.EXPIRED) && update.deadline() != row.deadline();
        if (update.state().equals(Candidate.ACTIVE)) {
            transaction.put(
                    Candidates.TABLE,
                    new StoredCandidate(row.candidate(), row.entries(), update.deadline(), row.recorded()));
        } else if (!renewedInTime) {
            Candidates.endIf(
                    transaction, update.state(), candidate -> candidate.id().equals(update.id()));
        }
        return null;
    }
}
