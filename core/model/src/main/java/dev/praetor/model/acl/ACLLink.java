package dev.praetor.model.acl;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;

/**
 * A link from a token or role to a policy or role.
 *
 * @param id empty if a request links by name
 * @param name the current name in responses; stored links keep the name from when they were written
 */
@GoStruct("ACLTokenPolicyLink")
public record ACLLink(@Key("ID") String id, String name) {}
