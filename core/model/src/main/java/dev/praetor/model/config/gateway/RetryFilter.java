package dev.praetor.model.config.gateway;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The retry policy of a route. */
@GoStruct("RetryFilter")
public record RetryFilter(
        @Unsigned long numRetries,
        @Nullable List<String> retryOn,
        @Nullable List<Integer> retryOnStatusCodes,
        boolean retryOnConnectFailure) {}
