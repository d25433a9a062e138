package dev.praetor.model.config.intention;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import org.jspecify.annotations.Nullable;

/** The CA that Envoy trusts for the JWKS server. */
@GoStruct("JWKSTLSCertificate")
public record JWKSTLSCertificate(
        @OmitEmpty @Nullable JWKSTLSCertProviderInstance caCertificateProviderInstance,
        @Key("TrustedCA") @OmitEmpty @Nullable JWKSTLSCertTrustedCA trustedCa) {}
