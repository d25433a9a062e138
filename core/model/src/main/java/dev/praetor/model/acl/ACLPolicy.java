package dev.praetor.model.acl;

import dev.praetor.base.Bytes;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A named set of ACL rules.
 *
 * @param rules the rule source, as written
 * @param datacenters where the policy applies; empty means everywhere
 * @param hash covers all mutable fields
 */
@GoStruct(value = "ACLPolicy", ownDecoder = true)
public record ACLPolicy(
        @Key("ID") String id,
        String name,
        String description,
        String rules,
        @OmitEmpty @Nullable List<String> datacenters,
        @Nullable Bytes hash,
        @Inline RaftIndex raftIndex) {}
