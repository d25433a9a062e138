package dev.praetor.model.config.chain;

import dev.praetor.model.config.entry.HTTPHeaderModifiers;
import dev.praetor.model.wire.DurationString;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.JsonFirst;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The destination of a route, and how requests are modified.
 *
 * @param service empty for the requested service
 * @param prefixRewrite replaces the matched path or prefix
 */
@GoStruct("ServiceRouteDestination")
public record ServiceRouteDestination(
        @OmitEmpty String service,
        @OmitEmpty String serviceSubset,
        @OmitEmpty String namespace,
        @OmitEmpty String partition,
        @OmitEmpty String prefixRewrite,
        @JsonFirst @DurationString @OmitEmpty Duration requestTimeout,
        @JsonFirst @DurationString @OmitEmpty Duration idleTimeout,
        @OmitEmpty @Unsigned long numRetries,
        @OmitEmpty boolean retryOnConnectFailure,
        @OmitEmpty @Nullable List<String> retryOn,
        @OmitEmpty @Nullable List<Integer> retryOnStatusCodes,
        @OmitEmpty @Nullable HTTPHeaderModifiers requestHeaders,
        @OmitEmpty @Nullable HTTPHeaderModifiers responseHeaders) {}
