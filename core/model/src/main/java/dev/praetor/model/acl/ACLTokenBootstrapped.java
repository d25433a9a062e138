package dev.praetor.model.acl;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/**
 * The HTTP response to an ACL bootstrap.
 *
 * @param id the secret, under its legacy field name
 */
@GoStruct("aclBootstrapResponse")
public record ACLTokenBootstrapped(
        @Key("ID") String id, @Inline ACLToken token) {}
