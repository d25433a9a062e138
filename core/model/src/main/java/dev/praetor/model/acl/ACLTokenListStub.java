package dev.praetor.model.acl;

import dev.praetor.base.Bytes;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A token in a list response. */
@GoStruct("ACLTokenListStub")
public record ACLTokenListStub(
        @Key("AccessorID") String accessorId,
        @Key("SecretID") String secretId,
        @Addition(json = true) @OmitEmpty String name,
        String description,
        @OmitEmpty @Nullable List<ACLLink> policies,
        @OmitEmpty @Nullable List<ACLLink> roles,
        @OmitEmpty @Nullable List<ACLServiceIdentity> serviceIdentities,
        @OmitEmpty @Nullable List<ACLNodeIdentity> nodeIdentities,
        @OmitEmpty @Nullable List<ACLTemplatedPolicy> templatedPolicies,
        boolean local,
        @OmitEmpty String authMethod,
        @Addition(json = true) @OmitEmpty String identity,
        @Addition(json = true) @OmitEmpty String identityName,
        @OmitEmpty @Nullable Instant expirationTime,
        Instant createTime,
        @Nullable Bytes hash,
        @Inline RaftIndex raftIndex) {

    /** Omits the secret. */
    @Override
    public String toString() {
        return "ACLTokenListStub[accessorId=" + accessorId + "]";
    }
}
