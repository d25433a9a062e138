package dev.praetor.model.config.intention;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.time.Duration;

/** The backoff between retries. */
@GoStruct("RetryPolicyBackOff")
public record RetryPolicyBackOff(
        @OmitEmpty Duration baseInterval, @OmitEmpty Duration maxInterval) {}
