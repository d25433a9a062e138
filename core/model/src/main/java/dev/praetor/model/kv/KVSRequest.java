package dev.praetor.model.kv;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/**
 * A write to the key/value store.
 */
@GoStruct("KVSRequest")
public record KVSRequest(
        String datacenter,
        String op,
        DirEntry dirEnt,
        @Inline WriteRequest writeRequest) implements AddressedWrite {}
