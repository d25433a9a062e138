package dev.praetor.model.config.intention;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Keys that proxies fetch. */
@GoStruct("RemoteJWKS")
public record RemoteJWKS(
        @Key("URI") @OmitEmpty String uri,
        @OmitEmpty int requestTimeoutMs,
        @OmitEmpty Duration cacheDuration,
        @OmitEmpty boolean fetchAsynchronously,
        @Key("UseSNI") @OmitEmpty boolean useSni,
        @OmitEmpty @Nullable JWKSRetryPolicy retryPolicy,
        @Key("JWKSCluster") @OmitEmpty @Nullable JWKSCluster jwksCluster) {}
