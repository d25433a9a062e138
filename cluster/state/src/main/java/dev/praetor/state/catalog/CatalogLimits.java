package dev.praetor.state.catalog;

import dev.praetor.model.agentless.ClusterRegistration;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.table.StateReader;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Bounds how much a catalog write can grow when it is applied. Every check stores a copy of its node's name and of its
 * service's name and tags, so a request with one long name and many checks could otherwise fill the heap of every
 * server. An instance checks one request on one thread.
 */
public final class CatalogLimits {

    private static final List<String> WRITE_VERBS = List.of("set", "cas");

    /** Characters that one write may copy into checks. */
    private static final long MAX_COPIED = 8 << 20;

    /** The size of a tag besides its characters, once a snapshot has been loaded. */
    private static final int TAG_OVERHEAD = 48;

    private static final String TOO_LARGE =
            "Request is too large: every check stores its node name, service name and service tags, and these"
                    + " copies may total at most " + MAX_COPIED + " bytes per request; use fewer checks or tags";

    private final StateReader state;

    /** The largest service that the request has written so far. */
    private long largestService;

    private long copied;

    private CatalogLimits(StateReader state) {
        this.state = state;
    }

    /**
     * Checks a request before it is proposed, and again when it is applied because a stored log may have
     * any request. Requests that write no checks always pass.
     *
     * @return the number of characters that the request copies
     * @throws CommandRejectedException when it exceeds the limit
     */
    public static long check(Record request, StateReader state) {
        if (request instanceof ClusterRegistration registration) {
            return check(registration.toCatalog(), state);
        }
        CatalogLimits limits = new CatalogLimits(state);
        if (request instanceof RegisterRequest register) {
            limits.addService(register.service());
            requestChecks(register).forEach(check -> limits.addCheck(register.node(), check));
        } else if (request instanceof TxnRequest transaction && transaction.ops() != null) {
            transaction.ops().forEach(limits::addOperation);
        }
        return limits.copied;
    }

    /** Returns the error for registering a new service with this many checks, or {@code null}. */
    public static @Nullable String violation(String node, NodeService service, int checks) {
        return checks * (node.length() + size(service)) > MAX_COPIED ? TOO_LARGE : null;
    }

    private void addOperation(TxnOp operation) {
        if (operation.service() != null) {
            addService(operation.service().service());
        }
        if (operation.check() != null && WRITE_VERBS.contains(operation.check().verb())) {
            addCheck(operation.check().check().node(), operation.check().check());
        }
    }

    private void addService(@Nullable NodeService service) {
        largestService = Math.max(largestService, service == null ? 0 : size(service));
    }

    private void addCheck(String node, HealthCheck check) {
        copied += node.length();
        if (!check.serviceId().isEmpty()) {
            ServiceInstance stored = CatalogReads.service(state, node, check.serviceId());
            copied += Math.max(largestService, stored == null ? 0 : size(stored.service()));
        }
        if (copied > MAX_COPIED) {
            throw new CommandRejectedException(TOO_LARGE);
        }
    }

    private static long size(NodeService service) {
        long size = service.service().length();
        if (service.tags() != null) {
            for (String tag : service.tags()) {
                size += TAG_OVERHEAD + tag.length();
            }
        }
        return size;
    }

    /** Returns the checks in both check fields of a request, in a new list. */
    public static List<HealthCheck> requestChecks(RegisterRequest command) {
        List<HealthCheck> checks = new ArrayList<>();
        if (command.checks() != null) {
            checks.addAll(command.checks());
        }
        if (command.check() != null) {
            checks.add(command.check());
        }
        return checks;
    }
}
