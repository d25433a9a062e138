package dev.praetor.model.acl;

import dev.praetor.model.wire.GoStruct;

/** Grants the permissions that an agent needs for its node, in one datacenter. */
@GoStruct("ACLNodeIdentity")
public record ACLNodeIdentity(String nodeName, String datacenter) {}
