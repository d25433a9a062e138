package dev.praetor.model.acl;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/** A token with its effective policies and roles, as returned by the HTTP API. */
@GoStruct("ACLTokenExpanded")
public record ACLTokenExpanded(
        @Inline ACLToken token, @Inline ExpandedTokenInfo info) {}
