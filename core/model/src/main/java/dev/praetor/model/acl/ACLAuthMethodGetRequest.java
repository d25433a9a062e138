package dev.praetor.model.acl;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/** Reads an auth method. */
@GoStruct("ACLAuthMethodGetRequest")
public record ACLAuthMethodGetRequest(
        String authMethodName, String datacenter, @Inline QueryOptions options) implements AddressedRead {}
