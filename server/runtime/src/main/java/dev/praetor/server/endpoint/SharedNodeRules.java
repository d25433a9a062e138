package dev.praetor.server.endpoint;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.agentless.ClusterRegistration;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.join.JoinErrors;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.protocol.RpcException;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.StateReader;
import java.util.List;

/**
 * The rules for every write to the node {@code agentless}, which unrelated machines share. On an agent's node, a check
 * moves to the instance that registered it last. On this node, that would take the check from another machine's
 * instance, which would then count as healthy forever. Pure.
 */
public final class SharedNodeRules {

    private SharedNodeRules() {}

    /** Returns whether a request may write a check on that node, and so needs a precondition whatever its token allows. */
    public static boolean govern(Record request) {
        return switch (request) {
            case ClusterRegistration _ -> true;
            case RegisterRequest register -> Agentless.isNode(register.node());
            default -> false;
        };
    }

    /** Like {@link #govern(Record)}, for the operations of a transaction. */
    public static boolean govern(List<TxnOp> operations) {
        return operations.stream()
                .anyMatch(operation -> operation.check() != null
                        && Agentless.isNode(operation.check().check().node()));
    }

    /**
     * Rejects a check whose ID belongs to another instance. The error names that instance, so check permissions first.
     *
     * @param serviceId empty for a node check
     */
    public static void requireOwnCheckId(StateReader state, String checkId, String serviceId) {
        HealthCheck stored = CatalogReads.check(state, Agentless.NODE, checkId);
        if (stored != null && !Names.same(stored.serviceId(), serviceId)) {
            String owner = stored.serviceId().isEmpty() ? "the node" : "instance " + GoQuote.quote(stored.serviceId());
            throw conflict(
                    checkId,
                    "belongs to " + owner + "; check IDs on the node " + Agentless.NODE
                            + " must be unique in the datacenter, so omit CheckID or include the instance's ID in it");
        }
        if (Names.lower(checkId).startsWith(HealthCheck.SERVICE_MAINTENANCE)
                && !Names.same(checkId, HealthCheck.SERVICE_MAINTENANCE + serviceId)) {
            throw conflict(checkId, "is reserved for the maintenance mode of another instance; choose another ID");
        }
    }

    /** Rejects an instance for which clients would fall back to the node's placeholder address. */
    public static void requireAddress(NodeService service) {
        if (service.address().isEmpty()) {
            throw new RpcException("Service " + GoQuote.quote(service.id()) + " needs an Address, because the node "
                    + Agentless.NODE + " has none");
        }
    }

    private static RpcException conflict(String checkId, String reason) {
        return new RpcException(
                ErrorCode.CONFLICT, JoinErrors.CONFLICT + "CheckID " + GoQuote.quote(checkId) + " " + reason);
    }
}
