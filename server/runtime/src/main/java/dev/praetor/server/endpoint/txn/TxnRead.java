package dev.praetor.server.endpoint.txn;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.txn.TxnReadRequest;
import dev.praetor.model.txn.TxnReadResponse;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.watch.MetaSource;
import dev.praetor.state.txn.ReadTransaction;
import java.time.Duration;

/** Runs a read-only transaction on one snapshot. It never blocks, and its index is always 1 (http-api.md 2.5.1). */
public final class TxnRead implements ServiceMethod<TxnReadRequest, TxnReadResponse> {

    private static final QueryMeta REJECTED_META = new QueryMeta(0, Duration.ZERO, false, "", false, 0, false);

    private final Consensus consensus;
    private final MetaSource meta;
    private final TransactionRules rules;

    TxnRead(Consensus consensus, MetaSource meta, TransactionRules rules) {
        this.consensus = consensus;
        this.meta = meta;
        this.rules = rules;
    }

    @Override
    public Reply<RpcResponse<TxnReadResponse>> call(TxnReadRequest request, Permissions permissions) {
        TransactionRules.Prepared prepared = rules.prepare(request.ops(), permissions, consensus.snapshot());
        if (!prepared.errors().isEmpty()) {
            return Reply.of(
                    Responses.unshared(new TxnReadResponse(new TxnResponse(null, prepared.errors()), REJECTED_META)));
        }
        if (consensus.mustConfirm(request.options())) {
            return consensus.readIndex().map(confirmed -> run(prepared, permissions));
        }
        return Reply.of(run(prepared, permissions));
    }

    private RpcResponse<TxnReadResponse> run(TransactionRules.Prepared prepared, Permissions permissions) {
        TxnResponse response = ReadTransaction.run(consensus.snapshot(), prepared.operations());
        TransactionResults.Visible visible = TransactionResults.visible(response, permissions);
        return Responses.unshared(new TxnReadResponse(
                visible.response(), meta.meta(1).filteredByAcls(visible.filtered() && permissions.hasToken())));
    }
}
