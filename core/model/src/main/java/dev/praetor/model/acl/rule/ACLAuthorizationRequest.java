package dev.praetor.model.acl.rule;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.GoType;
import dev.praetor.model.wire.OmitEmpty;

/**
 * A request to check one permission.
 *
 * @param segment the resource name
 * @param access {@code read}, {@code list} or {@code write}
 */
@GoStruct("ACLAuthorizationRequest")
public record ACLAuthorizationRequest(
        @GoType("acl.Resource") String resource, @OmitEmpty String segment, String access) {}
