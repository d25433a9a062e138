package dev.praetor.model.acl;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;

/**
 * The Raft command that creates the initial management token.
 *
 * @param resetIndex the reset index from the rejected bootstrap attempt; 0 for the first bootstrap
 */
@GoStruct("ACLTokenBootstrapRequest")
public record ACLTokenBootstrapRequest(
        ACLToken token, @Unsigned long resetIndex) {}
