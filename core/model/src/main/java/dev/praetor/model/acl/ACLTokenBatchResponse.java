package dev.praetor.model.acl;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A batch of tokens, for replication.
 *
 * @param redacted whether secrets were hidden from the caller
 * @param removed whether tokens were filtered out
 */
@GoStruct("ACLTokenBatchResponse")
public record ACLTokenBatchResponse(
        @Nullable List<ACLToken> tokens,
        boolean redacted,
        boolean removed,
        @Inline QueryMeta meta) {}
