package dev.praetor.server.admission;

import dev.praetor.base.Bytes;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.kv.SetExpiringKey;
import dev.praetor.model.txn.TxnKVOp;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.state.kv.KeyRange;
import dev.praetor.state.kv.KeyTables;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.tree.Cursor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A command's operations on keys, in order. Pure. */
record KeyWrites(List<TxnKVOp> operations) {

    /** Keys beyond this many in the trees that a transaction deletes are assumed to remain. */
    private static final int MAX_TREE_KEYS = 10_000;

    /** Every command that can store a value must be listed here. */
    static KeyWrites of(Record request) {
        return new KeyWrites(
                switch (request) {
                    case KVSRequest write -> List.of(new TxnKVOp(write.op(), write.dirEnt()));
                    case SetExpiringKey write -> List.of(new TxnKVOp("set", write.dirEnt()));
                    case TxnRequest transaction
                    when transaction.ops() != null ->
                        transaction.ops().stream()
                                .map(TxnOp::kv)
                                .filter(Objects::nonNull)
                                .toList();
                    default -> List.of();
                });
    }

    static boolean stores(TxnKVOp operation) {
        return switch (operation.verb()) {
            case "set", "cas", "lock", "unlock" -> true;
            default -> false;
        };
    }

    static Bytes value(DirEntry entry) {
        return Objects.requireNonNullElse(entry.value(), Bytes.EMPTY);
    }

    boolean deletesTree() {
        return operations.stream().anyMatch(operation -> operation.verb().equals("delete-tree"));
    }

    /**
     * Returns the size of each key if the command succeeds, or 0 for a deleted key.
     *
     * @param withTrees whether to look up the keys of deleted trees. Otherwise they are assumed to remain
     */
    Map<Bytes, Long> sizes(StateReader state, boolean withTrees) {
        Map<Bytes, Long> sizes = new HashMap<>();
        int treeKeys = withTrees ? MAX_TREE_KEYS : 0;
        for (TxnKVOp operation : operations) {
            DirEntry entry = operation.dirEnt();
            if (stores(operation)) {
                sizes.put(entry.key(), KeyTables.heapBytes(entry));
            } else if (operation.verb().equals("delete") || operation.verb().equals("delete-cas")) {
                sizes.put(entry.key(), 0L);
            } else if (operation.verb().equals("delete-tree")) {
                Cursor<DirEntry> tree = KeyRange.of(state, entry.key()).from(Bytes.EMPTY);
                for (; treeKeys > 0 && tree.next(); treeKeys--) {
                    if (!tree.value().key().startsWith(entry.key())) {
                        break;
                    }
                    sizes.put(tree.value().key(), 0L);
                }
            }
        }
        return sizes;
    }
}
