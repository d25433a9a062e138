package dev.praetor.model.config.entry;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;

/** A cluster of a sameness group. */
@GoStruct("SamenessGroupMember")
public record SamenessGroupMember(
        @OmitEmpty String partition, @OmitEmpty String peer) {}
