package dev.praetor.model.operator;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The keyring responses from one gossip pool.
 *
 * @param messages keyed by member name
 * @param keys the number of members that have each key
 * @param primaryKeys the number of members that encrypt with each key
 * @param numNodes the number of members queried
 * @param error empty on success
 */
@GoStruct("KeyringResponse")
public record KeyringResponse(
        @Key("WAN") boolean wan,
        String datacenter,
        String segment,
        @OmitEmpty @Nullable Map<String, String> messages,
        @Nullable Map<String, Integer> keys,
        @Nullable Map<String, Integer> primaryKeys,
        int numNodes,
        @OmitEmpty String error,
        @OmitEmpty String partition) {}
