package dev.praetor.model.candidate;

import dev.praetor.base.Bytes;
import dev.praetor.model.kv.SyncEntry;
import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The body of {@code PUT /v1/praetor/candidates}: a sync's changes, and the instances that try them. */
@GoStruct("CandidateOffer")
public record CandidateOffer(
        @Nullable List<SyncEntry> set,
        @Nullable List<Bytes> delete,
        @Nullable List<Canary> canaries) {}
