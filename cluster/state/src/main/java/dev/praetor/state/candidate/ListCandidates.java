package dev.praetor.state.candidate;

import dev.praetor.base.Bytes;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.candidate.StoredCandidate;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.kv.Candidates;
import dev.praetor.state.kv.KeyReads;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Lists the candidates whose prefixes overlap a prefix, oldest first. A renewal does not raise the index. */
public record ListCandidates(Bytes prefix, boolean ended) implements Query<List<Candidate>> {

    @Override
    public Indexed<List<Candidate>> run(StateSnapshot snapshot) {
        List<Candidate> found = new ArrayList<>();
        @Unsigned long index = KeyReads.lastReaped(snapshot);
        for (StoredCandidate row : Candidates.all(snapshot)) {
            Candidate candidate = row.candidate();
            if (candidate.overlaps(prefix)) {
                index = Math.max(index, candidate.modifyIndex());
                if (ended || candidate.isActive()) {
                    found.add(candidate);
                }
            }
        }
        found.sort(Comparator.comparingLong(Candidate::createIndex));
        return snapshot.indexed(index, List.copyOf(found));
    }

    @Override
    public Interest interest() {
        return Candidates.TABLE.interest(Scope.LOCAL);
    }
}
