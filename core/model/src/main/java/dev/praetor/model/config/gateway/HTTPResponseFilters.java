package dev.praetor.model.config.gateway;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Filters applied to responses. */
@GoStruct("HTTPResponseFilters")
public record HTTPResponseFilters(@Nullable List<HTTPHeaderFilter> headers) {}
