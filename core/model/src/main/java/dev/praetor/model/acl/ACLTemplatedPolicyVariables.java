package dev.praetor.model.acl;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.JsonName;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;

/** The variables of a templated policy. */
@GoStruct("ACLTemplatedPolicyVariables")
public record ACLTemplatedPolicyVariables(
        @Key("Name") @JsonName("name") @OmitEmpty String name) {}
