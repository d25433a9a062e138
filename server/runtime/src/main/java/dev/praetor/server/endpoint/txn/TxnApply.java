package dev.praetor.server.endpoint.txn;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.txn.TxnError;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.TicketedWrite;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.endpoint.StoreDeletion;
import dev.praetor.server.endpoint.mesh.VirtualIpActivation;
import dev.praetor.state.command.Command;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.precondition.Precondition;
import dev.praetor.state.txn.DryRun;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs a write transaction atomically. Failed operations are reported in the response and do not fail the call. */
public final class TxnApply implements TicketedWrite<TxnRequest, TxnResponse> {

    private static final String GET = "get";
    private static final String ERROR_PREFIX = "raft apply failed: ";

    private final Proposals proposals;
    private final TransactionRules rules;
    private final VirtualIpActivation virtualIps;
    private final StoreDeletion storeDeletion;

    TxnApply(Proposals proposals, TransactionRules rules, VirtualIpActivation virtualIps, StoreDeletion storeDeletion) {
        this.storeDeletion = storeDeletion;
        this.proposals = proposals;
        this.rules = rules;
        this.virtualIps = virtualIps;
    }

    @Override
    public Reply<RpcResponse<TxnResponse>> call(TxnRequest request, Permissions permissions) {
        TransactionRules.Prepared prepared = rules.prepare(request.ops(), permissions, proposals.state());
        boolean deletesAll = prepared.errors().isEmpty()
                && prepared.operations().stream()
                        .anyMatch(operation -> operation.kv() != null
                                && StoreDeletion.isRequested(
                                        operation.kv().verb(), operation.kv().dirEnt()));
        return deletesAll
                ? storeDeletion
                        .prepare()
                        .then(_ -> apply(
                                request, rules.prepare(request.ops(), permissions, proposals.state()), permissions))
                : apply(request, prepared, permissions);
    }

    private Reply<RpcResponse<TxnResponse>> apply(
            TxnRequest request, TransactionRules.Prepared prepared, Permissions permissions) {
        TxnRequest command = new TxnRequest(request.datacenter(), prepared.operations(), Responses.NO_TOKEN);
        List<Precondition> preconditions = prepared.errors().isEmpty()
                ? rules.preconditions(new Command(MessageType.TXN, command), prepared.operations(), permissions)
                : List.of();
        Reply<RpcResponse<TxnResponse>> written = !preconditions.isEmpty()
                ? proposals.holding(
                        Precondition.allOf(preconditions),
                        request,
                        held -> write(
                                held, command, rules.prepare(request.ops(), permissions, held.state()), permissions))
                : write(proposals, command, prepared, permissions);
        boolean usesMesh = prepared.errors().isEmpty()
                && prepared.operations().stream()
                        .anyMatch(operation -> operation.service() != null
                                && VirtualIpActivation.usesMesh(
                                        operation.service().service()));
        return virtualIps.after(written, usesMesh);
    }

    @Override
    public TxnResponse responseTo(@Nullable Object result, Permissions permissions) {
        return visible(response(result), permissions);
    }

    @Override
    public String errorPrefix() {
        return ERROR_PREFIX;
    }

    private static Reply<RpcResponse<TxnResponse>> write(
            Proposals proposals, TxnRequest command, TransactionRules.Prepared prepared, Permissions permissions) {
        List<TxnError> errors = prepared.errors().isEmpty()
                ? TransactionRules.ownLockDelays(prepared.operations(), proposals.state())
                : prepared.errors();
        if (!errors.isEmpty()) {
            return Reply.of(Responses.unshared(new TxnResponse(null, errors)));
        }
        if (prepared.operations().stream().anyMatch(TxnApply::returnsStoredData)) {
            // Reject a response that is too large while nothing is written yet.
            TransactionResults.visible(DryRun.response(proposals.state(), prepared.operations()), permissions);
        }
        return proposals
                .by(permissions)
                .propose(MessageType.TXN, command, ERROR_PREFIX)
                .map(applied -> RpcResponse.written(visible(response(applied.result()), permissions), applied.index()));
    }

    /** Whether an operation's result can be much larger than the operation. A check's result has its service's tags. */
    private static boolean returnsStoredData(TxnOp operation) {
        if (operation.kv() != null) {
            return operation.kv().verb().startsWith(GET);
        }
        if (operation.node() != null) {
            return operation.node().verb().equals(GET);
        }
        return operation.service() != null ? operation.service().verb().equals(GET) : operation.check() != null;
    }

    private static TxnResponse visible(TxnResponse applied, Permissions permissions) {
        try {
            return TransactionResults.visible(applied, permissions).response();
        } catch (RpcException tooLarge) {
            // Concurrent writes grew the results after the dry run.
            throw new RpcException("The transaction was applied. " + tooLarge.getMessage());
        }
    }

    private static TxnResponse response(@Nullable Object result) {
        if (result instanceof TxnResponse response) {
            return response;
        }
        throw new RpcException("unexpected result of a transaction: " + result);
    }
}
