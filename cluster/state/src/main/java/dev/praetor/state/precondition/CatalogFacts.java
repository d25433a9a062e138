package dev.praetor.state.precondition;

import dev.praetor.model.agentless.ClusterRegistration;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.report.ReportWrite;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.state.catalog.CatalogLimits;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.table.StateReader;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The catalog facts that decide permissions: a node's content, and the owners of node IDs, instances and checks. Writes
 * that leave these as they are, such as health updates, contradict nothing.
 *
 * <p>Deletions cascade, so the facts of a check include those of its instance and node.
 */
public final class CatalogFacts {

    private CatalogFacts() {}

    static Fact node(String name, @Nullable Node node) {
        Object content = node == null
                ? null
                : Arrays.asList(
                        node.id(),
                        node.node(),
                        node.address(),
                        node.datacenter(),
                        node.taggedAddresses(),
                        node.meta(),
                        node.locality());
        return Fact.about("node", content, name);
    }

    static Fact nodeExists(String name, boolean exists) {
        return Fact.about("node-exists", exists, name);
    }

    static Fact nodeId(String id, @Nullable String node) {
        return Fact.about("node-id", node, id.replace("-", ""));
    }

    static Fact instance(String node, String id, @Nullable String service) {
        return Fact.about("instance", service, node, id);
    }

    static Fact check(String node, String id, @Nullable String serviceId) {
        return Fact.about("check", serviceId, node, id);
    }

    static Fact spelling(String service) {
        return Fact.about("service-name", service, service);
    }

    /** Returns the facts of a stored or missing node. */
    public static List<Fact> ofNode(StateReader state, String name) {
        Node stored = CatalogReads.node(state, name);
        if (stored == null) {
            return List.of(nodeExists(name, false));
        }
        // Registering the ID under another name would delete this node.
        return stored.id().isEmpty()
                ? List.of(node(name, stored))
                : List.of(node(name, stored), nodeId(stored.id(), stored.node()));
    }

    /** Returns the facts of the stored rows that a catalog request refers to. */
    static List<Fact> replacedBy(Record request, StateReader state) {
        Collector collector = new Collector(state, new LinkedHashSet<>());
        switch (request) {
            case RegisterRequest register -> {
                collector.addNode(register.node(), register.id());
                collector.addService(register.node(), register.service());
                CatalogLimits.requestChecks(register).forEach(check -> collector.addCheck(register.node(), check));
            }
            case ClusterRegistration registration ->
                collector.facts.addAll(replacedBy(registration.toCatalog(), state));
            case DeregisterRequest deregister -> {
                collector.addNode(deregister.node(), "");
                collector.addInstance(deregister.node(), deregister.serviceId());
                collector.addStoredCheck(deregister.node(), deregister.checkId());
            }
            case ReportWrite write -> {
                collector.addNode(write.report().node(), "");
                collector.addInstance(write.report().node(), write.report().serviceId());
            }
            case TxnRequest transaction -> Effects.each(transaction.ops(), collector::addOperation);
            default -> throw new IllegalArgumentException("not a catalog request: " + request.getClass());
        }
        return List.copyOf(collector.facts);
    }

    static String idOf(NodeService service) {
        return service.id().isEmpty() ? service.service() : service.id();
    }

    static String idOf(HealthCheck check) {
        return check.checkId().isEmpty() ? check.name() : check.checkId();
    }

    private record Collector(StateReader state, Set<Fact> facts) {

        void addOperation(TxnOp operation) {
            if (operation.node() != null) {
                addNode(operation.node().node().node(), operation.node().node().id());
            } else if (operation.service() != null) {
                addNode(operation.service().node(), "");
                addService(operation.service().node(), operation.service().service());
            } else if (operation.check() != null) {
                HealthCheck check = operation.check().check();
                addNode(check.node(), "");
                addCheck(check.node(), check);
            }
        }

        void addNode(String name, String id) {
            facts.addAll(ofNode(state, name));
            if (!id.isEmpty()) {
                Node owner = CatalogReads.nodeById(state, id);
                facts.addAll(owner == null ? List.of(nodeId(id, null)) : ofNode(state, owner.node()));
            }
        }

        void addService(String node, @Nullable NodeService service) {
            if (service != null) {
                addInstance(node, idOf(service));
                facts.add(spelling(service.service()));
                facts.add(spelling(CatalogTables.destination(service)));
            }
        }

        void addInstance(String node, String id) {
            if (!id.isEmpty()) {
                ServiceInstance stored = CatalogReads.service(state, node, id);
                facts.add(instance(
                        node, id, stored == null ? null : stored.service().service()));
            }
        }

        void addCheck(String node, HealthCheck check) {
            addInstance(node, check.serviceId());
            addStoredCheck(node, idOf(check));
        }

        void addStoredCheck(String node, String id) {
            HealthCheck stored = CatalogReads.check(state, node, id);
            facts.add(check(node, id, stored == null ? null : stored.serviceId()));
            if (stored != null) {
                addInstance(node, stored.serviceId());
            }
        }
    }
}
