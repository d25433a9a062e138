package dev.praetor.model.config.chain;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;

/** A failover destination. */
@GoStruct("ServiceResolverFailoverTarget")
public record ServiceResolverFailoverTarget(
        @OmitEmpty String service,
        @OmitEmpty String serviceSubset,
        @OmitEmpty String partition,
        @OmitEmpty String namespace,
        @OmitEmpty String datacenter,
        @OmitEmpty String peer) {}
