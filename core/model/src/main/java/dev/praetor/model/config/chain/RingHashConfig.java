package dev.praetor.model.config.chain;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;

/** Settings of the policy {@code ring_hash}. */
@GoStruct("RingHashConfig")
public record RingHashConfig(
        @OmitEmpty @Unsigned long minimumRingSize,
        @OmitEmpty @Unsigned long maximumRingSize) {}
