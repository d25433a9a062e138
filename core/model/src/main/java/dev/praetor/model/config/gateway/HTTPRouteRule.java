package dev.praetor.model.config.gateway;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Request matches and the services that they are routed to. */
@GoStruct("HTTPRouteRule")
public record HTTPRouteRule(
        HTTPFilters filters,
        HTTPResponseFilters responseFilters,
        @Nullable List<HTTPMatch> matches,
        @Nullable List<HTTPService> services) {}
