package dev.praetor.model.operator;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/** Removes a Raft peer by ID or by address, depending on the RPC method. */
@GoStruct("RaftRemovePeerRequest")
public record RaftRemovePeerRequest(
        String datacenter,
        String address,
        @Key("ID") String id,
        @Inline WriteRequest writeRequest) implements AddressedWrite {}
