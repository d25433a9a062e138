package dev.praetor.state.federation;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.federation.FederationState;
import dev.praetor.model.federation.FederationStateCodec;
import dev.praetor.model.federation.FederationStateRequest;
import dev.praetor.model.federation.FederationStateRequestCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.Table;

/** The federation state table. */
public final class FederationTables {

    public static final Table<FederationState> STATES = new Table<>(
            20,
            "federation-states",
            ClusterVersion.BASELINE,
            RowCodec.of(FederationTables::write, FederationTables::read),
            state -> key(state.datacenter()),
            state -> state.raftIndex().modifyIndex());

    private static final WriteRequest NO_TOKEN = new WriteRequest("");

    private FederationTables() {}

    /** The key of a datacenter. */
    public static byte[] key(String datacenter) {
        return new KeyBuilder().text(datacenter).build();
    }

    /** Rows are encoded as upsert commands, as in snapshots (wire-rpc.md section 8.2). */
    private static void write(FederationState state, MsgpackWriter out) {
        FederationStateRequestCodec.INSTANCE.writeMsgpack(
                new FederationStateRequest("", FederationStateRequest.UPSERT, state, NO_TOKEN), out);
    }

    private static FederationState read(MsgpackReader in) {
        FederationState state =
                FederationStateRequestCodec.INSTANCE.readMsgpack(in).state();
        return state == null ? FederationStateCodec.ZERO : state;
    }
}
