package dev.praetor.model.config.gateway;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;

/**
 * A service behind a terminating gateway, with the TLS settings for connecting to it.
 *
 * @param name {@code *} for all services without a proxy
 */
@GoStruct("LinkedService")
public record LinkedService(
        @OmitEmpty String name,
        @Key("CAFile") @OmitEmpty String caFile,
        @OmitEmpty String certFile,
        @OmitEmpty String keyFile,
        @Key("SNI") @OmitEmpty String sni,
        @OmitEmpty boolean disableAutoHostRewrite) {}
