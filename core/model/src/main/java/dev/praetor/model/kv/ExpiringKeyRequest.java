package dev.praetor.model.kv;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import java.time.Duration;

/**
 * Writes a key that expires.
 *
 * @param cas whether the write requires the entry's modify index
 */
@GoStruct("ExpiringKeyRequest")
public record ExpiringKeyRequest(
        String datacenter,
        DirEntry dirEnt,
        boolean cas,
        @Key("TTL") Duration ttl,
        @Inline WriteRequest writeRequest) implements AddressedWrite {

    /** Describes the valid TTLs in errors. */
    public static final String TTL_RANGE = "between 1s and 8760h";

    public static boolean isValidTtl(Duration ttl) {
        return ttl.compareTo(Duration.ofSeconds(1)) >= 0 && ttl.compareTo(Duration.ofDays(365)) <= 0;
    }
}
