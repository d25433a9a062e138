package dev.praetor.model.operator;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/**
 * Transfers leadership. Specific to Praetor; Consul uses gRPC for this.
 *
 * @param id the target server; empty to pick the best one
 */
@GoStruct("LeaderTransferRequest")
public record LeaderTransferRequest(
        String datacenter, @Key("ID") String id, @Inline WriteRequest writeRequest) implements AddressedWrite {}
