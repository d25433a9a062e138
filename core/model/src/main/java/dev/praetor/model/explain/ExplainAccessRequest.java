package dev.praetor.model.explain;

import dev.praetor.model.acl.rule.ACLAuthorizationRequest;
import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Requests an explanation of a token's permissions.
 *
 * @param accessorId the token to explain; empty for the caller's
 */
@GoStruct("ExplainAccessRequest")
public record ExplainAccessRequest(
        String datacenter,
        @Key("AccessorID") String accessorId,
        @Nullable List<ACLAuthorizationRequest> requests,
        @Inline QueryOptions options)
        implements AddressedRead {}
