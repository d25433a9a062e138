package dev.praetor.model.acl;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/** Removes an auth method. */
@GoStruct("ACLAuthMethodDeleteRequest")
public record ACLAuthMethodDeleteRequest(
        String authMethodName, String datacenter, @Inline WriteRequest writeRequest) implements AddressedWrite {}
