package dev.praetor.model.candidate;

import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A row of the candidates table, and the log command that adds it.
 *
 * @param entries the keys that it sets, in order. It deletes its other keys
 * @param deadline in milliseconds since 1970
 * @param recorded true if history records its start and end; otherwise null
 */
@GoStruct("StoredCandidate")
public record StoredCandidate(
        Candidate candidate,
        List<DirEntry> entries,
        long deadline,
        @Addition @Nullable Boolean recorded) {

    public StoredCandidate(Candidate candidate, List<DirEntry> entries, long deadline) {
        this(candidate, entries, deadline, null);
    }

    public boolean isRecorded() {
        return Boolean.TRUE.equals(recorded);
    }

    public boolean hasSameChanges(StoredCandidate other) {
        return candidate.keys().equals(other.candidate.keys()) && entries.equals(other.entries);
    }
}
