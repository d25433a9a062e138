package dev.praetor.model.federation;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes how to reach a datacenter through its mesh gateways (semantics.md 13.4).
 *
 * @param meshGateways the gateways, with the addresses that other datacenters use
 * @param updatedAt when the datacenter wrote it
 * @param primaryModifyIndex the modify index in the primary datacenter, also set on replicas
 */
@GoStruct("FederationState")
public record FederationState(
        String datacenter,
        @OmitEmpty @Nullable List<CheckServiceNode> meshGateways,
        Instant updatedAt,
        @Unsigned long primaryModifyIndex,
        @Inline RaftIndex raftIndex) {}
