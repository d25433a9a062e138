package dev.praetor.model.migration;

import dev.praetor.model.acl.ACLTokenBatchDeleteRequest;
import dev.praetor.model.acl.ACLTokenBatchSetRequest;
import dev.praetor.model.catalog.Coordinate;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.federation.FederationStateRequest;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.operator.SystemMetadataRequest;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.model.request.TombstoneRequest;
import dev.praetor.model.session.SessionRequest;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One command from Consul's log, without the caller's token. Exactly one request is set.
 *
 * @param index its index in Consul's log
 * @param caSerial whether the built-in CA takes its next serial number
 */
@GoStruct("ReplayedWrite")
public record ReplayedWrite(
        long index,
        @Nullable KVSRequest key,
        @Nullable TxnRequest txn,
        @Nullable RegisterRequest register,
        @Nullable DeregisterRequest deregister,
        @Nullable SessionRequest session,
        @Nullable List<Coordinate> coordinates,
        @Nullable TombstoneRequest reap,
        @Nullable ACLTokenBatchSetRequest setTokens,
        @Nullable ACLTokenBatchDeleteRequest deleteTokens,
        @Nullable SystemMetadataRequest metadata,
        @Nullable FederationStateRequest federation,
        boolean caSerial) {}
