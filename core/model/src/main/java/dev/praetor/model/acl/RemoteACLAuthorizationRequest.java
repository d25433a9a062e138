package dev.praetor.model.acl;

import dev.praetor.model.acl.rule.ACLAuthorizationRequest;
import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A request to check several permissions. */
@GoStruct("RemoteACLAuthorizationRequest")
public record RemoteACLAuthorizationRequest(
        String datacenter,
        @Nullable List<ACLAuthorizationRequest> requests,
        @Inline QueryOptions options) implements AddressedRead {}
