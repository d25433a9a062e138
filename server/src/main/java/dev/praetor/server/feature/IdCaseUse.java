package dev.praetor.server.feature;

import dev.praetor.base.Lists;
import dev.praetor.model.coordinate.CoordinateBatch;
import dev.praetor.model.feature.Feature;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.query.PreparedQueryRequest;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.state.coordinate.CoordinateTables;
import dev.praetor.state.session.SessionCase;
import dev.praetor.state.table.StateReader;

/** Finds the commands whose outcome depends on {@link Feature#ID_CASE}. {@link SessionCase} explains the rule. */
final class IdCaseUse {

    private IdCaseUse() {}

    static boolean isNeeded(Record request, StateReader state) {
        return switch (request) {
            case KVSRequest write -> locks(write.op(), write.dirEnt(), state);
            case TxnRequest transaction ->
                Lists.orEmpty(transaction.ops()).stream().anyMatch(operation -> isNeeded(operation, state));
            case TxnOp operation
            when operation.kv() != null ->
                locks(operation.kv().verb(), operation.kv().dirEnt(), state);
            case TxnOp operation
            when operation.session() != null ->
                SessionCase.differs(state, operation.session().session().id());
            case PreparedQueryRequest write
            when write.query() != null ->
                SessionCase.differs(state, write.query().session());
            case CoordinateBatch batch ->
                batch.coordinates().stream()
                        .anyMatch(coordinate ->
                                !CoordinateTables.inOtherCase(state, coordinate).isEmpty());
            default -> false;
        };
    }

    private static boolean locks(String verb, DirEntry entry, StateReader state) {
        return verb.equals("lock") && SessionCase.differs(state, entry.session());
    }
}
