package dev.praetor.agent.http.handler.leaf;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;

/**
 * The body of {@code agent/connect/authorize}.
 *
 * @param clientCertSerial unused, because certificates are not revoked
 */
@GoStruct("structs.ConnectAuthorizeRequest")
public record AuthorizeBody(
        String target, @Key("ClientCertURI") String clientCertUri, String clientCertSerial) {}
