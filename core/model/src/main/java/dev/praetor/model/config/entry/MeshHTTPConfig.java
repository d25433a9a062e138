package dev.praetor.model.config.entry;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import org.jspecify.annotations.Nullable;

/**
 * How proxies treat HTTP requests.
 *
 * @param sanitizeXForwardedClientCert whether the header with the client's certificate is removed
 */
@GoStruct("MeshHTTPConfig")
public record MeshHTTPConfig(
        boolean sanitizeXForwardedClientCert,
        @OmitEmpty @Nullable MeshDirectionalHTTPConfig incoming) {}
