package dev.praetor.model.acl;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The Raft command that deletes tokens by accessor ID. */
@GoStruct("ACLTokenBatchDeleteRequest")
public record ACLTokenBatchDeleteRequest(
        @Key("TokenIDs") @Nullable List<String> tokenIds) {}
