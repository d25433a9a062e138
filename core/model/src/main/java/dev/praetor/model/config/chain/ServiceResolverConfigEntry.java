package dev.praetor.model.config.chain;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ServiceResolverPrioritizeByLocality;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.DurationString;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.JsonFirst;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A {@code service-resolver} entry, which selects the instances that serve a service.
 *
 * @param subsets keyed by name
 * @param redirect sends all traffic to another service, overriding the other settings
 * @param failover keyed by subset; {@code *} is the default
 */
@GoStruct("ServiceResolverConfigEntry")
public record ServiceResolverConfigEntry(
        String kind,
        String name,
        @OmitEmpty String defaultSubset,
        @OmitEmpty @Nullable Map<String, ServiceResolverSubset> subsets,
        @OmitEmpty @Nullable ServiceResolverRedirect redirect,
        @OmitEmpty @Nullable Map<String, ServiceResolverFailover> failover,
        @OmitEmpty @Nullable ServiceResolverPrioritizeByLocality prioritizeByLocality,
        @JsonFirst @DurationString @OmitEmpty Duration connectTimeout,
        @JsonFirst @DurationString @OmitEmpty Duration requestTimeout,
        @OmitEmpty @Nullable LoadBalancer loadBalancer,
        @OmitEmpty @Nullable Map<String, String> meta,
        @Unsigned long hash,
        @Inline RaftIndex raftIndex)
        implements ConfigEntry {

    public static final String KIND = "service-resolver";

    public ServiceResolverConfigEntry {
        kind = KIND;
    }

    @Override
    public ServiceResolverConfigEntry withHashAndIndex(@Unsigned long entryHash, RaftIndex entryIndex) {
        return ServiceResolverConfigEntryBuilder.from(this)
                .hash(entryHash)
                .raftIndex(entryIndex)
                .build();
    }
}
