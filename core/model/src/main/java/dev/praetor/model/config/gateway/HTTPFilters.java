package dev.praetor.model.config.gateway;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Filters applied to requests. */
@GoStruct("HTTPFilters")
public record HTTPFilters(
        @Nullable List<HTTPHeaderFilter> headers,
        @Key("URLRewrite") @Nullable URLRewrite urlRewrite,
        @Nullable RetryFilter retryFilter,
        @Nullable TimeoutFilter timeoutFilter,
        @Key("JWT") @Nullable JWTFilter jwt) {}
