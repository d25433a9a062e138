package dev.praetor.model.config.entry;

import dev.praetor.model.filter.Filterable;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The upstream settings of a service.
 *
 * @param overrides settings for named upstreams
 * @param defaults settings for all other upstreams
 */
@Filterable
@GoStruct("UpstreamConfiguration")
public record UpstreamConfiguration(
        @OmitEmpty @Nullable List<UpstreamConfig> overrides,
        @OmitEmpty @Nullable UpstreamConfig defaults) {}
