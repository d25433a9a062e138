package dev.praetor.model.acl;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads tokens by accessor ID, for replication. */
@GoStruct("ACLTokenBatchGetRequest")
public record ACLTokenBatchGetRequest(
        @Key("AccessorIDs") @Nullable List<String> accessorIds,
        String datacenter,
        @Inline QueryOptions options) implements AddressedRead {}
