package dev.praetor.migration.preflight;

import dev.praetor.model.catalog.LocalityCodec;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.migration.ConsulRelease;
import dev.praetor.model.migration.ServerRegistrations;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.ca.provider.ConfigValues;
import dev.praetor.server.ca.vault.VaultProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The checks that need the operator's attention but do not prevent a takeover. */
public final class Warnings {
    /** Earlier servers do not refresh their own config entry streams when they install a snapshot. */
    private static final ConsulRelease REFRESHES_STREAMS = new ConsulRelease(1, 18);

    private Warnings() {}

    /** Names the Consul servers among the nodes that own sessions. */
    public static Finding sessions(List<LanAgent> agents, Set<String> sessionNodes) {
        List<String> owners = agents.stream()
                .filter(LanAgent::isConsulServer)
                .map(LanAgent::name)
                .filter(sessionNodes::contains)
                .toList();
        return owners.isEmpty()
                ? Finding.ok("sessions", "No Consul server owns a session")
                : Finding.warn(
                        "sessions",
                        "Sessions on " + Names.join(owners) + " end when those servers leave",
                        "Point their applications at client agents or the new servers, and let them create new"
                                + " sessions");
    }

    /** Names the services and checks that are registered on Consul's servers. */
    public static Finding services(List<ServerRegistrations> servers) {
        String found = ServerRegistrations.describe(servers);
        return found.isEmpty()
                ? Finding.ok("services", "No service or check is registered on a Consul server")
                : Finding.warn("services", found, ServerRegistrations.ADVICE);
    }

    /**
     * Names the nodes whose locality is lost, because Consul's snapshots omit it.
     *
     * @param agents the names of the LAN pool's members, which register their locality again
     */
    public static Finding locality(List<Node> nodes, Set<String> agents) {
        List<String> lost = nodes.stream()
                .filter(node -> node.locality() != null
                        && !node.locality().equals(LocalityCodec.ZERO)
                        && !agents.contains(node.node()))
                .map(Node::node)
                .toList();
        return lost.isEmpty()
                ? Finding.ok("locality", "No node without an agent has a locality")
                : Finding.warn(
                        "locality",
                        "Consul's snapshots omit the Locality of these nodes, which have no agent: " + Names.join(lost),
                        "Save /v1/catalog/nodes from Consul, and register these nodes again after the takeover");
    }

    /** Reports a Vault CA whose AWS login may sign as another identity after the takeover. */
    public static Optional<Finding> vaultLogin(Map<String, ?> caConfig) {
        List<String> params;
        try {
            params = VaultProvider.awsParamsThatDifferFromConsul(new ConfigValues(caConfig));
        } catch (RpcException invalid) {
            // The check of the stored objects reports it.
            return Optional.empty();
        }
        return params.isEmpty()
                ? Optional.empty()
                : Optional.of(Finding.warn(
                        "ca",
                        "Vault's AWS login sets " + Names.join(params)
                                + ", so Praetor may sign as another AWS identity than Consul",
                        "Bind that identity to the role in Vault too; see"
                                + " docs/mesh/vault-ca.md#log-in-with-an-aws-identity"));
    }

    /**
     * Reports mesh behavior that changes with the takeover.
     *
     * @param jwtDestinations the services whose intentions require a JWT
     * @param builtInSecondary whether this is a secondary datacenter with the built-in CA
     */
    public static Finding mesh(List<String> jwtDestinations, boolean builtInSecondary) {
        List<Finding> found = new ArrayList<>();
        if (!jwtDestinations.isEmpty()) {
            found.add(Finding.warn(
                    "mesh",
                    "Intentions for " + Names.join(jwtDestinations)
                            + " require a JWT, which Praetor enforces more strictly",
                    "Check that all their callers send a valid JWT over HTTP"));
        }
        if (builtInSecondary) {
            found.add(Finding.warn(
                    "mesh",
                    "Praetor rejects the certificates that Consul's built-in CA issues in a secondary datacenter",
                    "Keep the primary reachable, and afterward restart built-in proxies"));
        }
        return combine(found, Finding.ok("mesh", "The service mesh needs no changes"));
    }

    /**
     * Reports clients that find the servers by address instead of through gossip.
     *
     * @param dialingPeers the peerings whose other side dials this datacenter
     * @param proxyNodes the nodes that have sidecars or gateways; those without an agent use dataplanes
     */
    public static Finding addresses(List<LanAgent> agents, List<String> dialingPeers, Set<String> proxyNodes) {
        List<Finding> found = new ArrayList<>();
        if (!dialingPeers.isEmpty()) {
            found.add(Finding.warn(
                    "addresses",
                    "These peers dial Consul's servers: " + Names.join(dialingPeers),
                    "Let the peers reach the grpc_tls port of the new servers"));
        }
        Set<String> members = agents.stream().map(LanAgent::name).collect(Collectors.toSet());
        List<String> agentless =
                proxyNodes.stream().filter(node -> !members.contains(node)).toList();
        if (!agentless.isEmpty()) {
            found.add(Finding.warn(
                    "addresses",
                    "Dataplanes on " + Names.join(agentless) + " dial Consul's servers",
                    "Add the new servers to the dataplanes' server addresses"));
        }
        if (!agentless.isEmpty() && agents.stream().anyMatch(Warnings::keepsStreamsAcrossRestores)) {
            found.add(Finding.warn(
                    "addresses",
                    "Servers before Consul " + REFRESHES_STREAMS + " will not send them changed routes and intentions",
                    "Move the dataplanes right after the takeover, and restart Consul's servers if you go back"));
        }
        return combine(found, Finding.ok("addresses", "No peer or dataplane dials Consul's servers"));
    }

    private static boolean keepsStreamsAcrossRestores(LanAgent agent) {
        return agent.isConsulServer()
                && agent.release()
                        .filter(release -> release.isBefore(REFRESHES_STREAMS))
                        .isPresent();
    }

    private static Finding combine(List<Finding> warnings, Finding otherwise) {
        return warnings.stream()
                .reduce((first, second) -> Finding.warn(
                        first.id(), first.message() + ". " + second.message(), first.fix() + ". " + second.fix()))
                .orElse(otherwise);
    }
}
