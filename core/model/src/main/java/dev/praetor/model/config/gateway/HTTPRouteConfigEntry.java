package dev.praetor.model.config.gateway;

import dev.praetor.base.Lists;
import dev.praetor.model.config.entry.ControlledEntry;
import dev.praetor.model.config.entry.ResourceReference;
import dev.praetor.model.config.entry.Status;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An {@code http-route} entry, which routes HTTP requests at API gateways.
 *
 * @param parents the gateways
 */
@GoStruct("HTTPRouteConfigEntry")
public record HTTPRouteConfigEntry(
        String kind,
        String name,
        @Nullable List<ResourceReference> parents,
        @Nullable List<HTTPRouteRule> rules,
        @Nullable List<String> hostnames,
        @OmitEmpty @Nullable Map<String, String> meta,
        Status status,
        @Unsigned long hash,
        @Inline RaftIndex raftIndex)
        implements ControlledEntry {

    public static final String KIND = "http-route";

    public HTTPRouteConfigEntry {
        kind = KIND;
    }

    /** Returns the services of all rules, with repetitions. */
    public List<HTTPService> services() {
        return Lists.orEmpty(rules).stream()
                .flatMap(rule -> Lists.orEmpty(rule.services()).stream())
                .toList();
    }

    @Override
    public HTTPRouteConfigEntry withHashAndIndex(@Unsigned long entryHash, RaftIndex entryIndex) {
        return HTTPRouteConfigEntryBuilder.from(this)
                .hash(entryHash)
                .raftIndex(entryIndex)
                .build();
    }

    @Override
    public HTTPRouteConfigEntry withStatus(Status newStatus) {
        return HTTPRouteConfigEntryBuilder.from(this).status(newStatus).build();
    }
}
