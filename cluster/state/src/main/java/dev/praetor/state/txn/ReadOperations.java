package dev.praetor.state.txn;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.txn.TxnKVOp;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnResult;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.kv.KeyRange;
import dev.praetor.state.kv.KeyReads;
import dev.praetor.state.table.StateReader;
import org.jspecify.annotations.Nullable;

/** The read verbs of a transaction (http-api.md section 2.5.1), on a snapshot or within a command. */
final class ReadOperations {

    private static final String GET = "get";

    private final StateReader state;

    ReadOperations(StateReader state) {
        this.state = state;
    }

    /** Runs a read operation, or returns false for a write. The first operation type that is set applies. */
    boolean run(TxnOp operation, TxnResults results) {
        if (operation.kv() != null) {
            return key(operation.kv(), results);
        }
        if (operation.node() != null) {
            return operation.node().verb().equals(GET)
                    && results.add(of(node(operation.node().node())));
        }
        if (operation.service() != null) {
            return operation.service().verb().equals(GET)
                    && results.add(of(service(
                            operation.service().node(),
                            operation.service().service().id())));
        }
        if (operation.check() != null) {
            return operation.check().verb().equals(GET)
                    && results.add(of(check(operation.check().check())));
        }
        return operation.session() == null;
    }

    private boolean key(TxnKVOp operation, TxnResults results) {
        DirEntry requested = operation.dirEnt();
        DirEntry existing = KeyReads.get(state, requested.key());
        switch (operation.verb()) {
            case GET -> results.add(of(require(existing, "", requested.key())));
            case "get-or-empty" -> results.add(existing == null ? withoutValue(requested) : of(existing));
            case "get-tree" -> results.addRange(KeyRange.of(state, requested.key()));
            case "check-session" -> {
                DirEntry held = require(existing, "failed to check session, ", requested.key());
                requireSession(held, requested);
                results.add(withoutValue(held));
            }
            case "check-index" -> {
                DirEntry entry = require(existing, "failed to check index, ", requested.key());
                requireIndex(entry, requested);
                results.add(withoutValue(entry));
            }
            case "check-not-exists" -> {
                if (existing != null) {
                    throw new CommandRejectedException("key " + quote(requested.key()) + " exists");
                }
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    private static DirEntry require(@Nullable DirEntry existing, String prefix, Bytes key) {
        if (existing == null) {
            throw new CommandRejectedException(prefix + "key " + quote(key) + " doesn't exist");
        }
        return existing;
    }

    private static void requireSession(DirEntry existing, DirEntry requested) {
        if (!existing.session().equals(requested.session())) {
            throw new CommandRejectedException(
                    "failed session check for key " + quote(requested.key()) + ", current session "
                            + GoQuote.quote(existing.session()) + " != " + GoQuote.quote(requested.session()));
        }
    }

    private static void requireIndex(DirEntry existing, DirEntry requested) {
        long current = existing.raftIndex().modifyIndex();
        long expected = requested.raftIndex().modifyIndex();
        if (current != expected) {
            throw new CommandRejectedException(
                    "failed index check for key " + quote(requested.key()) + ", current modify index "
                            + Long.toUnsignedString(current) + " != " + Long.toUnsignedString(expected));
        }
    }

    /** Looks up the node by ID if one is given, otherwise by name. */
    Node node(Node requested) {
        Node existing = requested.id().isEmpty()
                ? CatalogReads.node(state, requested.node())
                : CatalogReads.nodeById(state, requested.id());
        if (existing == null) {
            throw new CommandRejectedException("node " + GoQuote.quote(requested.node()) + " doesn't exist");
        }
        return existing;
    }

    ServiceInstance service(String node, String id) {
        ServiceInstance existing = CatalogReads.service(state, node, id);
        if (existing == null) {
            throw new CommandRejectedException(
                    "service " + GoQuote.quote(id) + " on node " + GoQuote.quote(node) + " doesn't exist");
        }
        return existing;
    }

    HealthCheck check(HealthCheck requested) {
        requireId(requested, "failed check lookup");
        HealthCheck existing = CatalogReads.check(state, requested.node(), requested.checkId());
        if (existing == null) {
            throw new CommandRejectedException("check " + GoQuote.quote(requested.checkId()) + " on node "
                    + GoQuote.quote(requested.node()) + " doesn't exist");
        }
        return existing;
    }

    /** Requires a node name and check ID. The message matches that of a lookup in Consul's store. */
    static void requireId(HealthCheck requested, String lookup) {
        if (requested.node().isEmpty() || requested.checkId().isEmpty()) {
            throw new CommandRejectedException(lookup + ": index error: object is missing a value for this index");
        }
    }

    static String quote(Bytes key) {
        return GoQuote.quote(key.array());
    }

    static TxnResult of(DirEntry entry) {
        return new TxnResult(entry, null, null, null);
    }

    /** Returns the result of a write or check verb, which omits the value. */
    static TxnResult withoutValue(DirEntry entry) {
        return of(
                new DirEntry(entry.lockIndex(), entry.key(), entry.flags(), null, entry.session(), entry.raftIndex()));
    }

    static TxnResult of(Node node) {
        return new TxnResult(null, node, null, null);
    }

    static TxnResult of(ServiceInstance instance) {
        return new TxnResult(null, null, instance.service(), null);
    }

    static TxnResult of(HealthCheck check) {
        return new TxnResult(null, null, null, check);
    }
}
