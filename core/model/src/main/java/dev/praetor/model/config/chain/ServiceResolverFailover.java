package dev.praetor.model.config.chain;

import dev.praetor.model.config.entry.ServiceResolverFailoverPolicy;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Where requests go when no instance is healthy. */
@GoStruct("ServiceResolverFailover")
public record ServiceResolverFailover(
        @OmitEmpty String service,
        @OmitEmpty String serviceSubset,
        @OmitEmpty String namespace,
        @OmitEmpty @Nullable List<String> datacenters,
        @OmitEmpty @Nullable List<ServiceResolverFailoverTarget> targets,
        @OmitEmpty @Nullable ServiceResolverFailoverPolicy policy,
        @OmitEmpty String samenessGroup) {}
