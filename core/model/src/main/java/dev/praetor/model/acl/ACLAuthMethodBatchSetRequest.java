package dev.praetor.model.acl;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The Raft command that writes auth methods. */
@GoStruct("ACLAuthMethodBatchSetRequest")
public record ACLAuthMethodBatchSetRequest(@Nullable List<ACLAuthMethod> authMethods) {}
