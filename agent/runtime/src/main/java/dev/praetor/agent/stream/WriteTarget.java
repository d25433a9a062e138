package dev.praetor.agent.stream;

import dev.praetor.base.Lists;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.maintenance.MaintenanceRequest;
import dev.praetor.model.removal.RemoveRequest;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.txn.TxnCheckOp;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.model.txn.TxnServiceOp;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.HistoryMethods;
import dev.praetor.protocol.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The instances that a write may have changed: those of two services, and on one node those with a service ID or check
 * ID, or all if it names neither. Names are kept as hashes, so that a target is small. A collision only sends a read to
 * a server.
 *
 * @param destination the service that a written proxy stands for
 */
record WriteTarget(int node, int serviceId, int checkId, int service, int destination) {

    /** The hash of a name that is absent. */
    private static final int NONE = 0;

    static final WriteTarget EVERYTHING = new WriteTarget(NONE, NONE, NONE, NONE, NONE);

    /** The writes that can change any result: its permissions, its protect threshold or the gateways in it. */
    private static final Set<String> GLOBAL_WRITES = Set.of(
            AclMethods.TOKEN_SET.name(),
            AclMethods.TOKEN_DELETE.name(),
            AclMethods.POLICY_SET.name(),
            AclMethods.POLICY_DELETE.name(),
            AclMethods.ROLE_SET.name(),
            AclMethods.ROLE_DELETE.name(),
            AclMethods.AUTH_METHOD_DELETE.name(),
            AclMethods.LOGOUT.name(),
            ConfigMethods.APPLY.name(),
            ConfigMethods.APPLY_BATCH.name(),
            ConfigMethods.DELETE.name(),
            HistoryMethods.ROLLBACK.name());

    /** Returns the targets of an RPC, which are empty unless it can change the result of a health query. */
    static List<WriteTarget> of(Method<?, ?> method, Object request) {
        return switch (request) {
            case RegisterRequest register -> of(register);
            case DeregisterRequest removal -> List.of(instance(removal.node(), removal.serviceId(), null));
            case RemoveRequest removal -> List.of(instance(removal.node(), removal.serviceId(), null));
            case MaintenanceRequest change -> List.of(instance(change.node(), change.serviceId(), null));
            case TxnRequest transaction ->
                Lists.orEmpty(transaction.ops()).stream()
                        .flatMap(operation -> Stream.ofNullable(of(operation)))
                        .toList();
            default -> GLOBAL_WRITES.contains(method.name()) ? List.of(EVERYTHING) : List.of();
        };
    }

    private static List<WriteTarget> of(RegisterRequest register) {
        List<WriteTarget> targets = new ArrayList<>();
        if (!register.skipNodeUpdate()) {
            targets.add(node(register.node()));
        }
        NodeService service = register.service();
        if (service != null) {
            targets.add(instance(register.node(), idOf(service), service));
        }
        Stream.concat(Stream.ofNullable(register.check()), Lists.orEmpty(register.checks()).stream())
                .filter(Objects::nonNull)
                .forEach(check -> targets.add(check(register.node(), check)));
        return targets;
    }

    private static @Nullable WriteTarget of(TxnOp operation) {
        if (operation.node() != null) {
            return node(operation.node().node().node());
        }
        TxnServiceOp service = operation.service();
        if (service != null) {
            return instance(service.node(), idOf(service.service()), service.service());
        }
        TxnCheckOp check = operation.check();
        return check == null ? null : check(check.check().node(), check.check());
    }

    private static String idOf(NodeService service) {
        return service.id().isEmpty() ? service.service() : service.id();
    }

    private static WriteTarget node(String node) {
        return instance(node, "", null);
    }

    private static WriteTarget instance(String node, String serviceId, @Nullable NodeService service) {
        if (service == null) {
            return new WriteTarget(hash(node), hash(serviceId), NONE, NONE, NONE);
        }
        // Only the servers know which services a gateway stands for.
        return service.kind().endsWith("gateway")
                ? EVERYTHING
                : new WriteTarget(
                        hash(node),
                        hash(serviceId),
                        NONE,
                        hash(service.service()),
                        hash(service.proxy().destinationServiceName()));
    }

    private static WriteTarget check(String node, HealthCheck check) {
        return check.serviceId().isEmpty()
                ? node(node)
                : new WriteTarget(
                        hash(node), hash(check.serviceId()), hash(check.checkId()), hash(check.serviceName()), NONE);
    }

    /** The catalog ignores the case of names. */
    private static int hash(String name) {
        return name.isEmpty() ? NONE : name.toLowerCase(Locale.ROOT).hashCode() | Integer.MIN_VALUE;
    }

    /** Returns whether the write may have changed this node itself. */
    boolean isNode(String name) {
        return node == hash(name) && serviceId == NONE;
    }

    /**
     * Returns whether the write may have changed the result of a query, judging by names alone. That holds unless the
     * write names another service. A check does not name its proxy's destination, so it may change any mesh query.
     */
    boolean mayChange(ServiceSpecificRequest query) {
        return service == NONE || service == hash(query.serviceName()) || query.connect() || query.ingress();
    }

    /**
     * Selects the writes that name another service, but an instance or check in a result. Registering an ID again for
     * another service removes it from its old one, and only a result shows which one that was.
     */
    static Predicate<WriteTarget> moving(ServiceSpecificRequest query, List<CheckServiceNode> result) {
        // Most reads follow no such write, and then need no index.
        Set<List<Integer>> ids = new HashSet<>();
        return target -> {
            if (target.mayChange(query)) {
                return false;
            }
            if (ids.isEmpty()) {
                result.forEach(instance -> addIds(instance, ids));
            }
            return ids.contains(List.of(target.node, target.serviceId, NONE))
                    || ids.contains(List.of(target.node, NONE, target.checkId));
        };
    }

    /** Adds the hashes of node, service ID and check ID, with one entry for the instance and one for each check. */
    private static void addIds(CheckServiceNode instance, Set<List<Integer>> ids) {
        int node = hash(Objects.requireNonNull(instance.node()).node());
        ids.add(List.of(node, hash(Objects.requireNonNull(instance.service()).id()), NONE));
        Lists.orEmpty(instance.checks()).forEach(check -> ids.add(List.of(node, NONE, hash(check.checkId()))));
    }

    /** Returns the sorted hashes of the instances' nodes. */
    static int[] nodesOf(List<CheckServiceNode> instances) {
        return instances.stream()
                .map(CheckServiceNode::node)
                .filter(Objects::nonNull)
                .mapToInt(found -> hash(found.node()))
                .sorted()
                .toArray();
    }

    /** Returns whether the write may be on one of the nodes that {@link #nodesOf} has returned. */
    boolean isOnAny(int[] nodes) {
        return Arrays.binarySearch(nodes, node) >= 0;
    }

    /** Returns whether the write may have changed a service that has these instances. The name may be empty. */
    boolean affects(String name, List<CheckServiceNode> instances) {
        if (node == NONE || (!name.isEmpty() && (service == hash(name) || destination == hash(name)))) {
            return true;
        }
        for (CheckServiceNode instance : instances) {
            if (node == hash(Objects.requireNonNull(instance.node()).node()) && affectsOnNode(instance)) {
                return true;
            }
        }
        return false;
    }

    private boolean affectsOnNode(CheckServiceNode instance) {
        return (serviceId == NONE && checkId == NONE)
                || serviceId == hash(Objects.requireNonNull(instance.service()).id())
                || Lists.orEmpty(instance.checks()).stream().anyMatch(check -> checkId == hash(check.checkId()));
    }
}
