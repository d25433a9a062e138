package dev.praetor.model.config.gateway;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Match criteria for an HTTP request. */
@GoStruct("HTTPMatch")
public record HTTPMatch(
        @Nullable List<HTTPHeaderMatch> headers,
        String method,
        HTTPPathMatch path,
        @Nullable List<HTTPQueryMatch> query) {}
