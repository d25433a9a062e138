package dev.praetor.model.config.entry;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;

/** Whether nearby instances are preferred, a Consul Enterprise feature. */
@GoStruct("ServiceResolverPrioritizeByLocality")
public record ServiceResolverPrioritizeByLocality(@OmitEmpty String mode) {}
