package dev.praetor.server.endpoint.txn;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.session.Session;
import dev.praetor.model.txn.TxnCheckOp;
import dev.praetor.model.txn.TxnError;
import dev.praetor.model.txn.TxnKVOp;
import dev.praetor.model.txn.TxnNodeOp;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnServiceOp;
import dev.praetor.model.txn.TxnSessionOp;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.endpoint.LockDelays;
import dev.praetor.server.endpoint.SharedNodeRules;
import dev.praetor.server.endpoint.StoredPermissions;
import dev.praetor.server.endpoint.catalog.CatalogRegister;
import dev.praetor.server.endpoint.catalog.NodeRules;
import dev.praetor.server.endpoint.catalog.ServiceRules;
import dev.praetor.server.endpoint.kv.KeyPermissions;
import dev.praetor.server.endpoint.kv.RestoredCas;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.command.Command;
import dev.praetor.state.precondition.Fact;
import dev.praetor.state.precondition.Precondition;
import dev.praetor.state.session.GetSession;
import dev.praetor.state.txn.DryRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Validates a transaction before it is proposed: names, node IDs, services, verbs and lock delays (http-api.md 2.5.1,
 * verified against Consul 1.21.4). Reports every error, and nothing runs if there is one.
 */
final class TransactionRules {

    private static final String DELETE_TREE = "delete-tree";
    private static final String LOCK = "lock";
    private static final Set<String> KEY_VERBS = Set.of(
            "set",
            "cas",
            LOCK,
            "unlock",
            "get",
            "get-or-empty",
            "get-tree",
            "check-index",
            "check-session",
            "check-not-exists",
            "delete",
            DELETE_TREE,
            "delete-cas");
    private static final String GET = "get";
    private static final Set<String> SETTING_VERBS = Set.of("set", "cas");
    private static final Set<String> SESSION_VERBS = Set.of("delete");
    private static final Set<String> CATALOG_VERBS = Set.of(GET, "set", "cas", "delete", "delete-cas");

    private final LockDelays lockDelays;
    private final BooleanSupplier agentlessReserved;

    TransactionRules(LockDelays lockDelays, BooleanSupplier agentlessReserved) {
        this.lockDelays = lockDelays;
        this.agentlessReserved = agentlessReserved;
    }

    /** The normalized operations and any validation errors. */
    record Prepared(List<TxnOp> operations, List<TxnError> errors) {}

    /** Checks each operation against the state that the earlier ones leave behind. */
    Prepared prepare(@Nullable List<TxnOp> operations, Permissions permissions, StateSnapshot state) {
        if (operations == null) {
            return new Prepared(List.of(), List.of());
        }
        List<TxnOp> prepared = new ArrayList<>(operations.size());
        List<TxnError> errors = new ArrayList<>(0);
        DryRun dryRun = new DryRun(state);
        boolean readsState = !StoredPermissions.coverWholeCatalog(permissions) || SharedNodeRules.govern(operations);
        for (int index = 0; index < operations.size(); index++) {
            try {
                TxnOp operation = prepare(operations.get(index), new StoredPermissions(permissions, dryRun.state()));
                operation = withStoredIndex(operation, state);
                prepared.add(operation);
                if (readsState) {
                    dryRun.assume(operation);
                }
            } catch (RpcException error) {
                errors.add(new TxnError(index, String.valueOf(error.getMessage())));
            }
        }
        return new Prepared(List.copyOf(prepared), List.copyOf(errors));
    }

    /** Returns what must stay true until a valid transaction is applied. Most transactions rely on nothing. */
    List<Precondition> preconditions(Command command, List<TxnOp> operations, Permissions permissions) {
        List<Precondition> preconditions = new ArrayList<>(0);
        if ((!StoredPermissions.coverWholeCatalog(permissions) || SharedNodeRules.govern(operations))
                && operations.stream().anyMatch(operation -> operation.kv() == null)) {
            preconditions.add(Precondition.onCatalog(command));
        }
        List<Bytes> keys = operations.stream()
                .filter(TransactionRules::locks)
                .map(TransactionRules::key)
                .toList();
        if (!keys.isEmpty()) {
            preconditions.add(lockDelays.precondition(keys, command));
        }
        if (mayEndSessionBeforeLock(operations)) {
            // Which sessions it ends depends on the catalog and on other sessions.
            preconditions.add(Precondition.on(Fact.SESSIONS));
        }
        return preconditions;
    }

    /** Returns an error for each lock on a key whose holder the transaction itself has ended. */
    static List<TxnError> ownLockDelays(List<TxnOp> operations, StateSnapshot state) {
        if (!mayEndSessionBeforeLock(operations)) {
            return List.of();
        }
        return DryRun.delayedLocks(state, operations).stream()
                .map(position -> new TxnError(position, delayError(key(operations.get(position)))))
                .toList();
    }

    private static boolean mayEndSessionBeforeLock(List<TxnOp> operations) {
        return operations.stream()
                .dropWhile(operation -> operation.kv() != null)
                .anyMatch(TransactionRules::locks);
    }

    private static boolean locks(TxnOp operation) {
        return operation.kv() != null && operation.kv().verb().equals(LOCK);
    }

    private static Bytes key(TxnOp operation) {
        return Objects.requireNonNull(operation.kv()).dirEnt().key();
    }

    private static String delayError(Bytes key) {
        return "failed to lock key " + GoQuote.quote(key.array()) + " due to lock delay";
    }

    private static TxnOp withStoredIndex(TxnOp operation, StateSnapshot state) {
        TxnKVOp kv = operation.kv();
        return kv == null
                ? operation
                : new TxnOp(new TxnKVOp(kv.verb(), RestoredCas.translate(kv.dirEnt(), state)), null, null, null, null);
    }

    /** If an operation sets several types, the first one runs. */
    private TxnOp prepare(TxnOp operation, StoredPermissions stored) {
        if (operation.kv() != null) {
            requireValid(operation.kv(), stored.permissions());
            return operation;
        }
        if (operation.node() != null) {
            requireValid(operation.node(), stored);
            return operation;
        }
        if (operation.service() != null) {
            return new TxnOp(null, null, prepare(operation.service(), stored), null, null);
        }
        if (operation.check() != null) {
            return new TxnOp(null, null, null, prepare(operation.check(), stored), null);
        }
        if (operation.session() != null) {
            requireValid(operation.session(), stored);
        }
        return operation;
    }

    private void requireValid(TxnKVOp operation, Permissions permissions) {
        DirEntry entry = operation.dirEnt();
        String verb = operation.verb();
        if (entry.key().isEmpty() && !verb.equals(DELETE_TREE)) {
            throw new RpcException("Must provide key");
        }
        requireKnown(KEY_VERBS, verb, "KV");
        KeyPermissions.requireChange(permissions, verb, entry.key());
        if (verb.equals(LOCK) && lockDelays.remaining(entry.key()).isPositive()) {
            throw new RpcException(delayError(entry.key()));
        }
    }

    private void requireValid(TxnNodeOp operation, StoredPermissions stored) {
        requireKnown(CATALOG_VERBS, operation.verb(), "node");
        if (operation.verb().equals(GET)) {
            return;
        }
        Node node = operation.node();
        NodeRules.requireValid(node.node(), node.id());
        if (SETTING_VERBS.contains(operation.verb())) {
            NodeRules.requireNameAllowed(node.node(), node.id(), node.address(), agentlessReserved);
        }
        CatalogRegister.requireLocal(node.peerName());
        // A delete goes by name and ignores the ID.
        stored.requireNodeWrite(node.node(), SETTING_VERBS.contains(operation.verb()) ? node.id() : "");
    }

    private TxnServiceOp prepare(TxnServiceOp operation, StoredPermissions stored) {
        requireKnown(CATALOG_VERBS, operation.verb(), "service");
        if (operation.verb().equals(GET)) {
            return operation;
        }
        NodeService service = ServiceRules.prepare(operation.service());
        CatalogRegister.requireLocal(service.peerName());
        stored.requireServiceNames(service);
        stored.requireInstance(operation.node(), service.id());
        if (SETTING_VERBS.contains(operation.verb())) {
            stored.requireProxyCode(service, null);
            if (isShared(operation.node())) {
                SharedNodeRules.requireAddress(service);
            }
        }
        return new TxnServiceOp(operation.verb(), operation.node(), service);
    }

    private TxnCheckOp prepare(TxnCheckOp operation, StoredPermissions stored) {
        requireKnown(CATALOG_VERBS, operation.verb(), "check");
        if (operation.verb().equals(GET)) {
            return operation;
        }
        HealthCheck submitted = operation.check();
        CatalogRegister.requireLocal(submitted.peerName());
        HealthCheck check = submitted.checkId().isEmpty()
                ? HealthCheckBuilder.from(submitted).checkId(submitted.name()).build()
                : submitted;
        if (SETTING_VERBS.contains(operation.verb())) {
            NodeRules.requireCheckAllowed(check.node(), check.checkId(), agentlessReserved);
        }
        if (check.serviceId().isEmpty()) {
            stored.requireOnNode(Resource.NODE, Access.WRITE, check.node());
        } else {
            stored.permissions().require(Resource.SERVICE, Access.WRITE, check.serviceName());
            if (SETTING_VERBS.contains(operation.verb())) {
                requireOwner(check, stored);
            }
        }
        stored.requireCheck(check.node(), check.checkId());
        if (SETTING_VERBS.contains(operation.verb()) && isShared(check.node())) {
            SharedNodeRules.requireOwnCheckId(stored.state(), check.checkId(), check.serviceId());
        }
        return new TxnCheckOp(operation.verb(), check);
    }

    private boolean isShared(String node) {
        return Agentless.isNode(node) && agentlessReserved.getAsBoolean();
    }

    /** A check joins the instance that has its service ID, whatever service name it gives. */
    private static void requireOwner(HealthCheck check, StoredPermissions stored) {
        stored.requireInstance(check.node(), check.serviceId());
        if (CatalogReads.service(stored.state(), check.node(), check.serviceId()) == null
                && !StoredPermissions.coverWholeCatalog(stored.permissions())) {
            // Left to the state machine, the check could join an instance that is registered in the meantime.
            boolean hasNode = CatalogReads.node(stored.state(), check.node()) != null;
            throw new RpcException(hasNode ? "Missing service registration" : "Missing node registration");
        }
    }

    private static void requireValid(TxnSessionOp operation, StoredPermissions stored) {
        requireKnown(SESSION_VERBS, operation.verb(), "session");
        Session session = GetSession.find(stored.state(), operation.session().id());
        if (session != null) {
            stored.requireOnStored(Resource.SESSION, Access.WRITE, session.node());
        }
    }

    private static void requireKnown(Set<String> verbs, String verb, String family) {
        if (!verbs.contains(verb)) {
            throw new RpcException("unknown " + family + " operation: " + verb);
        }
    }
}
