package dev.praetor.model.candidate;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;

/**
 * A service instance that tries a candidate, or that could.
 *
 * @param serviceName ignored in requests
 */
@GoStruct("Canary")
public record Canary(
        String node,
        @Key("ServiceID") String serviceId,
        @OmitEmpty String serviceName) {

    public Canary(String node, String serviceId) {
        this(node, serviceId, "");
    }
}
