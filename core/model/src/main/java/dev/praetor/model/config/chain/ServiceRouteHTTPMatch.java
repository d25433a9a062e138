package dev.praetor.model.config.chain;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Match criteria for an HTTP request. At most one path field is set. */
@GoStruct("ServiceRouteHTTPMatch")
public record ServiceRouteHTTPMatch(
        @OmitEmpty String pathExact,
        @OmitEmpty String pathPrefix,
        @OmitEmpty String pathRegex,
        @OmitEmpty boolean caseInsensitive,
        @OmitEmpty @Nullable List<ServiceRouteHTTPMatchHeader> header,
        @OmitEmpty @Nullable List<ServiceRouteHTTPMatchQueryParam> queryParam,
        @OmitEmpty @Nullable List<String> methods) {}
