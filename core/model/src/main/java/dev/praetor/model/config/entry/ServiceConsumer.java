package dev.praetor.model.config.entry;

import dev.praetor.model.wire.Alias;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;

/** A cluster to which a service is exported. */
@GoStruct("ServiceConsumer")
public record ServiceConsumer(
        @OmitEmpty String partition,
        @Alias("peer_name") @OmitEmpty String peer,
        @OmitEmpty String samenessGroup) {}
