package dev.praetor.model.acl;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads roles by ID. A caller that is resolving its own token receives only the roles linked to that token. */
@GoStruct("ACLRoleBatchGetRequest")
public record ACLRoleBatchGetRequest(
        @Key("RoleIDs") @Nullable List<String> roleIds,
        String datacenter,
        @Inline QueryOptions options) implements AddressedRead {}
