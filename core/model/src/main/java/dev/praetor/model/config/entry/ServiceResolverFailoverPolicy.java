package dev.praetor.model.config.entry;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The order in which failover targets are tried. */
@GoStruct("ServiceResolverFailoverPolicy")
public record ServiceResolverFailoverPolicy(
        @OmitEmpty String mode, @OmitEmpty @Nullable List<String> regions) {}
