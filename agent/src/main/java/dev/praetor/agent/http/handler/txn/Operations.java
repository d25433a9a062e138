package dev.praetor.agent.http.handler.txn;

import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.txn.TxnNodeOp;
import dev.praetor.model.txn.TxnOp;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The non-empty operations of a transaction.
 *
 * @param list the operations in order; if one names two types, only the first is kept
 * @param onlyReads whether the transaction is read-only
 */
record Operations(List<TxnOp> list, boolean onlyReads) {
    /** The KV verbs that write. Consul treats every other verb as a read, even an unknown one. */
    private static final Set<String> KEY_WRITES =
            Set.of("set", "cas", "lock", "unlock", "delete", "delete-cas", "delete-tree");

    static Operations of(List<TxnOp> given, String datacenter) {
        List<TxnOp> operations = new ArrayList<>(given.size());
        boolean onlyReads = true;
        for (TxnOp each : given) {
            TxnOp operation = first(each, datacenter);
            if (operation != null) {
                operations.add(operation);
                onlyReads &= isRead(operation);
            }
        }
        return new Operations(operations, onlyReads);
    }

    private static @Nullable TxnOp first(TxnOp given, String datacenter) {
        if (given.kv() != null) {
            return new TxnOp(given.kv(), null, null, null, null);
        }
        if (given.node() != null) {
            return new TxnOp(null, placed(given.node(), datacenter), null, null, null);
        }
        if (given.service() != null) {
            return new TxnOp(null, null, given.service(), null, null);
        }
        return given.check() == null ? null : new TxnOp(null, null, null, given.check(), null);
    }

    /** Defaults a node's datacenter to the agent's. */
    private static TxnNodeOp placed(TxnNodeOp operation, String datacenter) {
        Node node = operation.node();
        if (!node.datacenter().isEmpty()) {
            return operation;
        }
        return new TxnNodeOp(
                operation.verb(), NodeBuilder.from(node).datacenter(datacenter).build());
    }

    private static boolean isRead(TxnOp operation) {
        if (operation.kv() != null) {
            return !KEY_WRITES.contains(operation.kv().verb());
        }
        if (operation.node() != null) {
            return operation.node().verb().equals("get");
        }
        if (operation.service() != null) {
            return operation.service().verb().equals("get");
        }
        return operation.check() != null && operation.check().verb().equals("get");
    }
}
