package dev.praetor.model.acl;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The Raft command that deletes auth methods. */
@GoStruct("ACLAuthMethodBatchDeleteRequest")
public record ACLAuthMethodBatchDeleteRequest(@Nullable List<String> authMethodNames) {}
