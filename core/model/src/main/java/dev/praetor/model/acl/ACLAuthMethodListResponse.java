package dev.praetor.model.acl;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** All auth methods, without their configuration. */
@GoStruct("ACLAuthMethodListResponse")
public record ACLAuthMethodListResponse(
        @Nullable List<ACLAuthMethodListStub> authMethods,
        @Inline QueryMeta meta) {}
