package dev.praetor.state.candidate;

import dev.praetor.model.candidate.Canary;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.candidate.StoredCandidate;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.kv.Candidates;
import dev.praetor.state.kv.KeyReads;
import dev.praetor.state.kv.ListEntries;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lists a prefix for a follower.
 *
 * @param canary the instance whose candidate to include; null in the query that all other followers share
 */
public record ListFollowed(ListEntries stored, @Nullable Canary canary) implements Query<ListFollowed.Version> {

    /** The entries, and the ID of the candidate that they include or {@link Candidate#NONE}. */
    public record Version(List<DirEntry> entries, String candidate) {}

    @Override
    public Indexed<Version> run(StateSnapshot snapshot) {
        Indexed<List<DirEntry>> list = stored.run(snapshot);
        Version version = new Version(list.value(), Candidate.NONE);
        if (canary == null) {
            return snapshot.indexed(list.index(), version);
        }
        StoredCandidate offered = Candidates.offeredTo(snapshot, canary, stored.prefix());
        return snapshot.indexed(
                Math.max(list.index(), Candidates.lastChange(snapshot, canary, stored.prefix())),
                offered == null ? version : overlay(snapshot, list.value(), offered));
    }

    private Version overlay(StateSnapshot snapshot, List<DirEntry> list, StoredCandidate offered) {
        Candidate candidate = offered.candidate();
        List<DirEntry> entries = new ArrayList<>(list);
        entries.removeIf(entry -> candidate.changes(entry.key()));
        for (DirEntry entry : offered.entries()) {
            if (entry.key().startsWith(stored.prefix())) {
                DirEntry replaced = KeyReads.get(snapshot, entry.key());
                @Unsigned
                long created = replaced == null
                        ? candidate.createIndex()
                        : replaced.raftIndex().createIndex();
                entries.add(DirEntryBuilder.from(entry)
                        .raftIndex(new RaftIndex(created, candidate.createIndex()))
                        .build());
            }
        }
        entries.sort(Comparator.comparing(DirEntry::key));
        return new Version(List.copyOf(entries), candidate.id());
    }

    /** A former canary returns to the shared query when its candidate is reaped, and must not find a lower index there. */
    @Override
    public @Unsigned long sharedIndex(StateSnapshot snapshot) {
        return KeyReads.lastReaped(snapshot);
    }

    @Override
    public Interest interest() {
        return canary == null
                ? stored.interest()
                : new Interest.AnyOf(List.of(stored.interest(), Candidates.TABLE.interest(Scope.LOCAL)));
    }
}
