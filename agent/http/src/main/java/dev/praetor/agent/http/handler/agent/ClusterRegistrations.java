package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.definition.ServiceDefinition;
import dev.praetor.agent.definition.ServiceDefinitionBuilder;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.local.Conversions;
import dev.praetor.agent.local.Origin;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoQuote;
import dev.praetor.check.CheckDefinition;
import dev.praetor.check.CheckType;
import dev.praetor.check.StoredChecks;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.agentless.ClusterRegistration;
import dev.praetor.model.agentless.OwnedCheck;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.maintenance.MaintenanceChecks;
import dev.praetor.model.request.WriteRequest;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts valid definitions to cluster-owned registrations. Throws a 400 for those that need an agent. Pure. */
final class ClusterRegistrations {

    private ClusterRegistrations() {}

    /**
     * @param caller the source of the request; null for a Unix socket
     * @param serverAddress the address that this server advertises
     * @param drainReason null unless the instance starts in maintenance mode
     */
    static ClusterRegistration ofService(
            ServiceDefinition definition,
            @Nullable InetAddress caller,
            String serverAddress,
            boolean replaceChecks,
            @Nullable String drainReason,
            WriteRequest token) {
        if (!definition.kind().isEmpty()) {
            throw new HttpError(400, Agentless.kindError(definition.kind()));
        }
        if (definition.sidecar() != null) {
            throw new HttpError(400, "A sidecar proxy (Connect.SidecarService) needs a local agent");
        }
        if (!definition.socketPath().isEmpty()) {
            throw new HttpError(400, "A service on a Unix socket (SocketPath) needs a local agent");
        }
        NodeService service = Conversions.service(ServiceDefinitionBuilder.from(definition)
                .address(address(definition.address(), caller, serverAddress))
                .build());
        List<CheckType> types = definition.allChecks();
        List<OwnedCheck> checks = new ArrayList<>();
        String tooLarge = Agentless.sizeViolation(service, types.size());
        if (tooLarge != null) {
            throw new HttpError(400, tooLarge);
        }
        for (CheckType type : types) {
            HealthCheck row = Conversions.serviceCheck(Agentless.NODE, service, type, checks.size() + 1, types.size());
            checks.add(owned(row, type));
        }
        if (drainReason != null) {
            checks.add(drain(service.id(), drainReason));
        }
        return new ClusterRegistration("", service.id(), service, checks, replaceChecks, token);
    }

    /**
     * Returns the address to publish, which defaults to the caller's. An address that means "this machine" is rejected,
     * unless the server advertises loopback itself and so serves only one machine.
     *
     * <p>Keeping such a registration local instead would be unsafe. The caller may be a load balancer on this machine,
     * whose clients would lose their heartbeats and could run checks outside {@code check_cidrs}.
     */
    private static String address(String defined, @Nullable InetAddress caller, String serverAddress) {
        String source = caller == null || caller.isAnyLocalAddress() ? "" : GoAddress.text(caller);
        String address = defined.isEmpty() ? source : defined;
        if (isLoopback(serverAddress)) {
            return address.isEmpty() ? serverAddress : address;
        }
        if (address.isEmpty() || isLoopback(address)) {
            String problem = defined.isEmpty()
                    ? "Address is empty and the request comes from the server's own machine"
                    : "Address " + GoQuote.quote(defined) + " is a loopback address";
            throw new HttpError(
                    400,
                    problem
                            + ". With agentless.agent_api, set an Address that other machines can reach (this server's"
                            + " is "
                            + serverAddress
                            + ") and an ID that is unique in the datacenter, or define the service in the"
                            + " server's config files");
        }
        return address;
    }

    private static boolean isLoopback(String host) {
        InetAddress literal = GoAddress.parse(host);
        return literal == null ? host.equalsIgnoreCase("localhost") : literal.isLoopbackAddress();
    }

    static ClusterRegistration ofCheck(CheckDefinition definition, WriteRequest token) {
        if (definition.serviceId().isEmpty()) {
            throw new HttpError(400, "A check without a ServiceID needs a local agent");
        }
        OwnedCheck check = owned(Conversions.check(Agentless.NODE, definition, null, Origin.API), definition.type());
        return new ClusterRegistration("", definition.serviceId(), null, List.of(check), false, token);
    }

    static ClusterRegistration ofMaintenance(String serviceId, String reason, WriteRequest token) {
        return new ClusterRegistration("", serviceId, null, List.of(drain(serviceId, reason)), false, token);
    }

    private static OwnedCheck drain(String serviceId, String reason) {
        HealthCheck row = MaintenanceChecks.ofService(
                Agentless.NODE, new NodeServiceBuilder().id(serviceId).build(), reason);
        return new OwnedCheck(row, "");
    }

    /** The leader fills in the service's ID, name and tags. */
    private static OwnedCheck owned(HealthCheck row, CheckType type) {
        String violation = StoredChecks.violation(type);
        if (violation != null) {
            throw new HttpError(400, violation);
        }
        if (Agentless.isReservedCheck(row.checkId())) {
            throw new HttpError(400, "The CheckID " + GoQuote.quote(row.checkId()) + " needs a local agent");
        }
        OwnedCheck check = new OwnedCheck(
                HealthCheckBuilder.from(row)
                        .status(type.status())
                        .serviceId("")
                        .serviceName("")
                        .serviceTags(null)
                        .build(),
                StoredChecks.encode(type));
        String tooLarge = Agentless.sizeViolation(check);
        if (tooLarge != null) {
            throw new HttpError(400, tooLarge);
        }
        return check;
    }
}
