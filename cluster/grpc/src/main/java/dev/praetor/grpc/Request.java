package dev.praetor.grpc;

import dev.praetor.rpc.CallOrigin;
import java.util.Map;

/**
 * An incoming request.
 *
 * @param message the protobuf message, now owned by the handler
 * @param metadata the headers, with lowercase names
 * @param origin the remote end of the connection
 */
public record Request(byte[] message, Map<String, String> metadata, CallOrigin origin) {

    /**
     * Returns the ACL token from the metadata, or an empty string. Used by methods whose message has no token field.
     */
    public String token() {
        return metadata.getOrDefault("x-consul-token", "");
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "Request[" + message.length + " bytes, " + origin.from() + "]";
    }
}
