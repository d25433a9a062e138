package dev.praetor.agent.http.handler.txn;

import dev.praetor.agent.http.HttpError;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.txn.TxnKVOp;
import dev.praetor.model.txn.TxnNodeOp;
import dev.praetor.model.txn.TxnOp;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The non-empty operations of a transaction.
 *
 * @param list the operations in order; if one names several types, only the first is kept
 * @param readOnly whether the transaction is read-only
 */
record Operations(List<TxnOp> list, boolean readOnly) {
    /** The KV verbs that write. Consul treats every other verb as a read, even an unknown one. */
    private static final Set<String> KEY_WRITES =
            Set.of("set", "cas", "lock", "unlock", "delete", "delete-cas", "delete-tree");

    static Operations of(List<TxnOp> raw, String datacenter) {
        List<TxnOp> operations = new ArrayList<>(raw.size());
        boolean readOnly = true;
        for (TxnOp each : raw) {
            TxnOp operation = normalize(each, datacenter);
            if (operation != null) {
                operations.add(operation);
                readOnly &= isRead(operation);
            }
        }
        return new Operations(operations, readOnly);
    }

    private static @Nullable TxnOp normalize(TxnOp raw, String datacenter) {
        rejectDroppedWrites(raw);
        if (raw.kv() != null) {
            rejectIgnoredConditions(raw.kv());
            return new TxnOp(raw.kv(), null, null, null, null);
        }
        if (raw.node() != null) {
            return new TxnOp(null, withDatacenter(raw.node(), datacenter), null, null, null);
        }
        if (raw.service() != null) {
            return new TxnOp(null, null, raw.service(), null, null);
        }
        return raw.check() == null ? null : new TxnOp(null, null, null, raw.check(), null);
    }

    /** Only an operation's first type runs. Another one that is empty or only reads is dropped, as in Consul. */
    private static void rejectDroppedWrites(TxnOp raw) {
        if (Stream.of(
                        raw.kv() == null ? null : raw.kv().verb(),
                        raw.node() == null ? null : raw.node().verb(),
                        raw.service() == null ? null : raw.service().verb(),
                        raw.check() == null ? null : raw.check().verb())
                .filter(Objects::nonNull)
                .skip(1)
                .anyMatch(verb -> !verb.isEmpty() && !verb.equals("get"))) {
            throw new HttpError(
                    400,
                    "An operation names several types, so nothing was written. Put each of KV, Node, Service and Check"
                            + " in an operation of its own");
        }
    }

    /** A caller that passes a condition relies on it. */
    private static void rejectIgnoredConditions(TxnKVOp operation) {
        String verb = operation.verb();
        if (!KEY_WRITES.contains(verb)) {
            return;
        }
        if (operation.dirEnt().raftIndex().modifyIndex() != 0 && !verb.endsWith("cas")) {
            throw ignored(verb, "Index", "cas, delete-cas or check-index");
        }
        if (!operation.dirEnt().session().isEmpty() && !verb.endsWith("lock")) {
            throw ignored(verb, "Session", "lock, unlock or check-session");
        }
    }

    private static HttpError ignored(String verb, String field, String alternatives) {
        return new HttpError(
                400,
                "The verb \"" + verb + "\" ignores " + field + ", so nothing was written. Remove the field, or use "
                        + alternatives);
    }

    /** Defaults a node's datacenter to the agent's. */
    private static TxnNodeOp withDatacenter(TxnNodeOp operation, String datacenter) {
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
