package dev.praetor.state.replay;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnServiceOp;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.MetaLimits;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.lifecycle.ApplyRegister;
import dev.praetor.state.lifecycle.CheckStore;
import dev.praetor.state.lifecycle.NodeStore;
import dev.praetor.state.lifecycle.ServiceStore;
import dev.praetor.state.table.Change;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Transaction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Writes this datacenter's nodes, services and checks as Consul does, in a protected transaction. */
final class LocalCatalog {
    static final String TWO_SPELLINGS = "the removal of a service whose ID is spelled in two ways";

    private static final String SESSION_CHECK = "session";
    private static final String SET = "set";
    private static final String CAS = "cas";

    private final Transaction transaction;
    private final ConsulVirtualIps addresses;
    private final ConsulEquality equality;

    LocalCatalog(Transaction transaction, ConsulVirtualIps addresses, ConsulEquality equality) {
        this.transaction = transaction;
        this.addresses = addresses;
        this.equality = equality;
    }

    /** Returns the checks of a registration in Consul's order. */
    static List<HealthCheck> checks(RegisterRequest request) {
        List<HealthCheck> checks = new ArrayList<>(Objects.requireNonNullElse(request.checks(), List.of()));
        if (request.check() != null) {
            checks.addFirst(request.check());
        }
        if (checks.stream().anyMatch(check -> !Names.same(check.node(), request.node()))) {
            throw new CommandRejectedException("a check belongs to another node");
        }
        return checks;
    }

    /** Consul's rules for metadata have changed between releases, so a violation of Praetor's proves nothing. */
    static void requireValid(NodeService service) {
        if (service.id().isEmpty()
                || MetaLimits.problem(MetaLimits.withoutFederationKey(service.kind(), service.meta()), false) != null) {
            throw new UnknownOutcomeException("a registration with a service that Praetor rejects");
        }
    }

    void register(RegisterRequest request) {
        if (!request.skipNodeUpdate() || CatalogReads.node(transaction, request.node()) == null) {
            put(ApplyRegister.node(request));
        }
        NodeService service = request.service();
        if (service != null) {
            NodeService existing = service(request.node(), service.id());
            if (existing == null || !equality.repeats(existing, service)) {
                put(request.node(), service);
            }
        }
        checks(request).forEach(this::put);
    }

    /** Runs a transaction's operation and returns true, if it sets a node, service or check. */
    boolean write(TxnOp operation) {
        if (operation.node() != null && sets(operation.node().verb())) {
            Node node = operation.node().node();
            Node existing = CatalogReads.node(transaction, node.node());
            String verb = operation.node().verb();
            requireIndex(verb, existing == null ? null : existing.raftIndex(), node.raftIndex());
            ignoringErrorsOfCas(verb, () -> put(node));
        } else if (operation.service() != null && sets(operation.service().verb())) {
            TxnServiceOp write = operation.service();
            NodeService existing = service(write.node(), write.service().id());
            requireIndex(
                    write.verb(),
                    existing == null ? null : existing.raftIndex(),
                    write.service().raftIndex());
            put(write.node(), write.service());
        } else if (operation.check() != null && sets(operation.check().verb())) {
            HealthCheck check = operation.check().check();
            HealthCheck existing = CatalogReads.check(transaction, check.node(), check.checkId());
            String verb = operation.check().verb();
            requireIndex(verb, existing == null ? null : existing.raftIndex(), check.raftIndex());
            ignoringErrorsOfCas(verb, () -> put(check));
        } else {
            return false;
        }
        return true;
    }

    private static boolean sets(String verb) {
        return verb.equals(SET) || verb.equals(CAS);
    }

    private static void requireIndex(String verb, @Nullable RaftIndex existing, RaftIndex requested) {
        long expected = requested.modifyIndex();
        if (verb.equals(CAS)
                && (existing == null ? expected != 0 : expected == 0 || expected != existing.modifyIndex())) {
            throw new CommandRejectedException("index is stale");
        }
    }

    /** Once the index of a node or check matches, Consul skips a write that fails, and commits the transaction. */
    private static void ignoringErrorsOfCas(String verb, Runnable write) {
        try {
            write.run();
        } catch (CommandRejectedException beforeAnyWrite) {
            if (!verb.equals(CAS)) {
                throw beforeAnyWrite;
            }
        }
    }

    /** A rename deletes the services of the old name. */
    private void put(Node node) {
        releasingAddresses(() -> new NodeStore(transaction).put(node));
    }

    private void put(String node, NodeService requested) {
        requireValid(requested);
        NodeService existing = service(node, requested.id());
        NodeService updated = ConsulEquality.stored(addresses.tag(requested));
        if (existing == null || !equality.same(existing, updated)) {
            new ServiceStore(transaction).put(node, updated);
        }
    }

    private void put(HealthCheck requested) {
        CheckStore checks = new CheckStore(transaction);
        HealthCheck existing = CatalogReads.check(transaction, requested.node(), requested.checkId());
        if (existing != null && equality.same(existing, checks.withDefaults(requested))) {
            // An unchanged check still ends its sessions if it is critical.
            checks.put(existing);
            return;
        }
        checks.put(requested);
        if (requested.type().equals(SESSION_CHECK)) {
            // Ending a session may have rewritten the check. Consul ends the sessions first.
            checks.put(requested);
        }
    }

    private @Nullable NodeService service(String node, String id) {
        ServiceInstance instance = CatalogReads.service(transaction, node, id);
        return instance == null ? null : instance.service();
    }

    /** Runs a write, and then releases the addresses of the services that it emptied, in the order of that event. */
    void releasingAddresses(Runnable write) {
        int first = transaction.changes().size();
        write.run();
        Map<String, NodeService> deleted = new LinkedHashMap<>();
        List<Change<?>> changes = transaction.changes();
        for (Change<?> change : changes.subList(first, changes.size())) {
            if (change.before() instanceof ServiceInstance instance && change.after() == null) {
                String name = Names.lower(instance.service().service());
                deleted.remove(name);
                deleted.put(name, instance.service());
            }
        }
        deleted.forEach((name, last) -> {
            if (addresses.hasAddress(last)
                    && transaction.table(CatalogTables.SERVICE_NAMES).rows().get(CatalogTables.summaryKey(name))
                            == null) {
                addresses.release(last);
            }
        });
    }

    /** Call this after a command's last write. */
    void finish() {
        requireOneSpellingOfDeletedServices();
        Set<List<String>> updated = new HashSet<>();
        for (Change<?> change : List.copyOf(transaction.changes())) {
            if (change.after() instanceof HealthCheck check
                    && check.type().equals(SESSION_CHECK)
                    && check.raftIndex().modifyIndex() != transaction.index()) {
                finishSessionCheck(check, updated.add(List.of(check.node(), check.checkId())));
            }
        }
    }

    /** When a session updates a check, Consul also copies the service's name and tags again. */
    private void finishSessionCheck(HealthCheck updated, boolean first) {
        if (!updated.equals(CatalogReads.check(transaction, updated.node(), updated.checkId()))) {
            return;
        }
        if (!first) {
            // The output names the last session, and Consul reverses the order if they end each other.
            throw new UnknownOutcomeException("the end of several sessions that update one check");
        }
        transaction.put(CatalogTables.CHECKS, new CheckStore(transaction).withDefaults(updated));
    }

    /**
     * Consul cannot delete a service whose checks spell its ID in another letter case. It fails to create their events,
     * and then usually aborts the command.
     */
    private void requireOneSpellingOfDeletedServices() {
        Map<List<String>, String> spellings = new HashMap<>();
        for (Change<?> change : transaction.changes()) {
            for (Object row : Arrays.asList(change.before(), change.after())) {
                if (row instanceof ServiceInstance instance) {
                    addSpelling(spellings, instance.node(), instance.service().id());
                } else if (row instanceof HealthCheck check) {
                    addSpelling(spellings, check.node(), check.serviceId());
                }
            }
        }
    }

    private void addSpelling(Map<List<String>, String> spellings, String node, String id) {
        String other = spellings.putIfAbsent(List.of(Names.lower(node), Names.lower(id)), id);
        if (other != null
                && !other.equals(id)
                && service(node, id) == null
                && CatalogReads.node(transaction, node) != null) {
            throw new UnknownOutcomeException(TWO_SPELLINGS);
        }
    }
}
