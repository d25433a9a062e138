package dev.praetor.model.config.intention;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;

/** A certificate provider instance in Envoy. */
@GoStruct("JWKSTLSCertProviderInstance")
public record JWKSTLSCertProviderInstance(
        @OmitEmpty String instanceName, @OmitEmpty String certificateName) {}
