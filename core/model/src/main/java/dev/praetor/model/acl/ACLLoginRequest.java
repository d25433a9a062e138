package dev.praetor.model.acl;

import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import org.jspecify.annotations.Nullable;

/** Requests a token from an auth method. */
@GoStruct("ACLLoginRequest")
public record ACLLoginRequest(
        @Nullable ACLLoginParams auth,
        String datacenter,
        @Inline WriteRequest writeRequest) {}
