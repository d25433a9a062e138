package dev.praetor.model.config.chain;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;

/** The destination of a redirect. */
@GoStruct("ServiceResolverRedirect")
public record ServiceResolverRedirect(
        @OmitEmpty String service,
        @OmitEmpty String serviceSubset,
        @OmitEmpty String namespace,
        @OmitEmpty String partition,
        @OmitEmpty String datacenter,
        @OmitEmpty String peer,
        @OmitEmpty String samenessGroup) {}
