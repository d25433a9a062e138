package dev.praetor.model.acl;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads policies by ID. A caller that is resolving its own token receives only the policies linked to that token. */
@GoStruct("ACLPolicyBatchGetRequest")
public record ACLPolicyBatchGetRequest(
        @Key("PolicyIDs") @Nullable List<String> policyIds,
        String datacenter,
        @Inline QueryOptions options) implements AddressedRead {}
