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
 * A named set of policies and identities that tokens can share.
 *
 * @param hash covers all mutable fields
 */
@GoStruct(value = "ACLRole", ownDecoder = true)
public record ACLRole(
        @Key("ID") String id,
        String name,
        String description,
        @OmitEmpty @Nullable List<ACLLink> policies,
        @OmitEmpty @Nullable List<ACLServiceIdentity> serviceIdentities,
        @OmitEmpty @Nullable List<ACLNodeIdentity> nodeIdentities,
        @OmitEmpty @Nullable List<ACLTemplatedPolicy> templatedPolicies,
        @Nullable Bytes hash,
        @Inline RaftIndex raftIndex) {}
