package dev.praetor.model.config.gateway;

import dev.praetor.base.Lists;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.PassiveHealthCheck;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An {@code ingress-gateway} entry, which defines listeners for traffic entering the mesh. */
@GoStruct("IngressGatewayConfigEntry")
public record IngressGatewayConfigEntry(
        String kind,
        String name,
        @Key("TLS") GatewayTLSConfig tls,
        @Nullable List<IngressListener> listeners,
        @OmitEmpty @Nullable IngressServiceConfig defaults,
        @OmitEmpty @Nullable Map<String, String> meta,
        @Unsigned long hash,
        @Inline RaftIndex raftIndex)
        implements ConfigEntry {

    public static final String KIND = "ingress-gateway";

    public IngressGatewayConfigEntry {
        kind = KIND;
    }

    /** Returns the passive health checks of the defaults and of all services. */
    public List<PassiveHealthCheck> passiveHealthChecks() {
        return Stream.concat(
                        Stream.ofNullable(defaults).map(IngressServiceConfig::passiveHealthCheck),
                        Lists.orEmpty(listeners).stream()
                                .flatMap(listener -> Lists.orEmpty(listener.services()).stream())
                                .map(IngressService::passiveHealthCheck))
                .filter(Objects::nonNull)
                .toList();
    }

    @Override
    public IngressGatewayConfigEntry withHashAndIndex(@Unsigned long entryHash, RaftIndex entryIndex) {
        return IngressGatewayConfigEntryBuilder.from(this)
                .hash(entryHash)
                .raftIndex(entryIndex)
                .build();
    }
}
