package dev.praetor.model.config.intention;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** How Envoy connects to the JWKS server. */
@GoStruct("JWKSCluster")
public record JWKSCluster(
        @OmitEmpty String discoveryType,
        @Key("TLSCertificates") @OmitEmpty @Nullable JWKSTLSCertificate tlsCertificates,
        @OmitEmpty Duration connectTimeout) {}
