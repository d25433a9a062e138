package dev.praetor.model.acl;

import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import org.jspecify.annotations.Nullable;

/**
 * Determines which permissions a login through an auth method receives (semantics.md 11.11).
 *
 * @param selector a filter expression over the verified identity; empty matches all
 * @param bindType {@code service}, {@code node}, {@code policy}, {@code role} or {@code templated-policy}
 * @param bindName the name to bind to; may interpolate identity fields with <code>${…}</code>
 * @param bindVars the variables of a templated policy, interpolated in the same way
 */
@GoStruct("ACLBindingRule")
public record ACLBindingRule(
        @Key("ID") String id,
        String description,
        String authMethod,
        String selector,
        String bindType,
        String bindName,
        @OmitEmpty @Nullable ACLTemplatedPolicyVariables bindVars,
        @Inline RaftIndex raftIndex) {}
