package dev.praetor.model.request;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/**
 * A read of one key or of a prefix.
 *
 * @param node with {@code serviceId}, the instance that follows the prefix and may be a canary; otherwise empty
 */
@GoStruct("KeyRequest")
public record KeyRequest(
        String datacenter,
        Bytes key,
        @Inline QueryOptions options,
        @Addition String node,
        @Addition @Key("ServiceID") String serviceId)
        implements AddressedRead {

    public KeyRequest(String datacenter, Bytes key, QueryOptions options) {
        this(datacenter, key, options, "", "");
    }
}
