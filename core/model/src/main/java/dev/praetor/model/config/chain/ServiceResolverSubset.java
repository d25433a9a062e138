package dev.praetor.model.config.chain;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;

/** A subset of a service's instances. */
@GoStruct("ServiceResolverSubset")
public record ServiceResolverSubset(
        @OmitEmpty String filter, @OmitEmpty boolean onlyPassing) {}
