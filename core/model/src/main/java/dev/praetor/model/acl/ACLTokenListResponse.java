package dev.praetor.model.acl;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A list of tokens. A caller without {@code acl:write} cannot see their secrets. */
@GoStruct("ACLTokenListResponse")
public record ACLTokenListResponse(
        @Nullable List<ACLTokenListStub> tokens, @Inline QueryMeta meta) {}
