package dev.praetor.model.config.intention;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import org.jspecify.annotations.Nullable;

/** A trusted CA certificate, from one of four sources. */
@GoStruct("JWKSTLSCertTrustedCA")
public record JWKSTLSCertTrustedCA(
        @OmitEmpty String filename,
        @OmitEmpty String environmentVariable,
        @OmitEmpty String inlineString,
        @OmitEmpty @Nullable Bytes inlineBytes) {}
