package dev.praetor.model.chain;

import dev.praetor.model.config.entry.ServiceResolverFailoverPolicy;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The IDs of a resolver's failover targets, in order. */
@GoStruct("DiscoveryFailover")
public record DiscoveryFailover(
        @OmitEmpty @Nullable List<String> targets,
        @OmitEmpty @Nullable ServiceResolverFailoverPolicy policy,
        @OmitEmpty @Nullable List<String> regions) {}
