package dev.praetor.model.acl;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import org.jspecify.annotations.Nullable;

/** The response to an auth method lookup. */
@GoStruct("ACLAuthMethodResponse")
public record ACLAuthMethodResponse(
        @Nullable ACLAuthMethod authMethod, @Inline QueryMeta meta) {}
