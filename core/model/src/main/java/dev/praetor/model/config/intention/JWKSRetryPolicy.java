package dev.praetor.model.config.intention;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import org.jspecify.annotations.Nullable;

/** The retry policy for fetching keys. */
@GoStruct("JWKSRetryPolicy")
public record JWKSRetryPolicy(
        @OmitEmpty int numRetries, @OmitEmpty @Nullable RetryPolicyBackOff retryPolicyBackOff) {}
