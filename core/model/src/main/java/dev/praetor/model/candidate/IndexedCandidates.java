package dev.praetor.model.candidate;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;

/** The response to a {@link CandidateListRequest}. */
@GoStruct("IndexedCandidates")
public record IndexedCandidates(
        List<Candidate> candidates, @Inline QueryMeta meta) {}
