package dev.praetor.state.txn;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.txn.TxnRequestCodec;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.schema.StateModule;
import java.util.List;

/** The transaction command, which writes to the tables of other modules. */
public final class TxnStateModule {

    /** Applies a transaction. Returns a {@link dev.praetor.model.txn.TxnResponse}, even if operations failed. */
    public static final CommandType TXN =
            CommandType.of("TXN", 8, ClusterVersion.BASELINE, TxnRequestCodec.INSTANCE, new ApplyTxn(), "fsm.txn");

    public static final StateModule MODULE = new StateModule(List.of(), List.of(TXN));

    private TxnStateModule() {}
}
