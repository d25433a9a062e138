package dev.praetor.model.acl;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Grants the permissions that a service needs, without a dedicated policy.
 *
 * @param datacenters where the identity applies; empty means everywhere
 */
@GoStruct("ACLServiceIdentity")
public record ACLServiceIdentity(
        String serviceName, @OmitEmpty @Nullable List<String> datacenters) {}
