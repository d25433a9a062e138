package dev.praetor.model.acl;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/** Creates or replaces an auth method. */
@GoStruct("ACLAuthMethodSetRequest")
public record ACLAuthMethodSetRequest(
        ACLAuthMethod authMethod, String datacenter, @Inline WriteRequest writeRequest) implements AddressedWrite {}
