package dev.praetor.agent.doctor;

import dev.praetor.agent.acl.AgentToken;
import dev.praetor.agent.acl.LocalPermissions;
import dev.praetor.agent.cluster.HeartbeatPool;
import dev.praetor.agent.cluster.PeerPortTag;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.NetworkKeys;
import dev.praetor.agent.join.CredentialFiles;
import dev.praetor.agent.join.EnrolledAgent;
import dev.praetor.agent.join.MembershipJobs;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.heartbeat.HeartbeatResponse;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.peering.PeeringQuery;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.PeeringMethods;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The checks of {@code doctor} for peerings, and for features that an enrolled agent may lack. Thread-safe. */
public record FeatureChecks(
        RuntimeConfig config,
        EnrolledAgent agent,
        MembershipJobs membership,
        LocalPermissions permissions,
        Supplier<Pools> pools,
        BooleanSupplier dnsInOutage) {

    /** Returns the findings that need no server. */
    List<Observation> local() {
        List<Observation> findings = new ArrayList<>(membership.findings());
        if (!findings.isEmpty()) {
            findings.addAll(grpc(PeerPortTag.servers(pools.get().lan())));
        }
        heartbeats().ifPresent(findings::addFirst);
        if (dnsInOutage.getAsBoolean()) {
            findings.add(Problem.DNS_USES_LAST_RESULTS.observed(
                    "DNS on " + config.node().name()
                            + " returns its last known results, which may list failed instances, because no"
                            + " server responds"));
        }
        return findings;
    }

    /** Returns nothing if this agent gossips. */
    Optional<Observation> heartbeats() {
        if (!(pools.get().lan() instanceof HeartbeatPool pool)) {
            return Optional.empty();
        }
        String node = config.node().name();
        String error = pool.error();
        HeartbeatResponse response = pool.lastResponse();
        if (!error.isEmpty() || response == null || pool.members().size() == 1) {
            return Optional.of(Problem.HEARTBEATS_FAILING.observed("No server accepts the heartbeats of " + node + " ("
                    + (error.isEmpty() ? "none has responded yet" : error) + ")"));
        }
        if (!response.tokenError().isEmpty()) {
            return Optional.of(Problem.HEARTBEAT_TOKEN_REJECTED.observed(
                    "The servers reject the agent token of " + node + " (" + response.tokenError()
                            + "), so its heartbeats count for only another "
                            + GoDuration.format(response.tokenGrace().truncatedTo(ChronoUnit.SECONDS))));
        }
        return Optional.of(Observation.ok(
                "membership",
                node + " sends heartbeats to the servers"
                        + (response.admits() ? "" : ", and will sync its services once they have admitted it")));
    }

    private List<Observation> grpc(List<String> closedToPeers) {
        String node = config.node().name();
        boolean open = !config.network().grpc().isEmpty()
                || !config.network().grpcTls().isEmpty();
        CredentialFiles credentials = Objects.requireNonNull(CredentialFiles.of(config));
        String directory =
                String.valueOf(credentials.directory().toAbsolutePath().getParent());
        List<Observation> problems = new ArrayList<>();
        if (!open && !config.settings().has(NetworkKeys.GRPC_PORT)) {
            problems.add(
                    Problem.NO_GRPC_PORT.observed(node + " has no gRPC port for sidecars and gateways", directory));
        }
        if (!closedToPeers.isEmpty()) {
            problems.add(Problem.GRPC_CLOSED_TO_PEERS.observed(
                    "Peers cannot reach the grpc_tls port of " + String.join(", ", closedToPeers),
                    closedToPeers.contains(node) ? List.of(directory) : List.of()));
        }
        return problems.isEmpty()
                ? List.of(Observation.ok("grpc", node + (open ? " serves gRPC" : " has gRPC disabled")))
                : problems;
    }

    Reply<List<Observation>> dns() {
        boolean agentless = pools.get().lan().members().stream()
                .anyMatch(member -> member.status() == MemberStatus.ALIVE
                        && !member.tag(Agentless.TAG).isEmpty());
        boolean enrolled = CredentialFiles.of(config) != null;
        if (!(enrolled || agentless) || config.network().dns().isEmpty()) {
            return Reply.of(List.of());
        }
        String node = config.node().name();
        List<Observation> blind = List.of(Problem.DNS_WITHOUT_TOKEN.observed(
                "DNS on " + node + " finds no services, because it has no token that can read them",
                agent.tokens().secret(AgentToken.DNS).isEmpty() ? List.of() : List.of(AgentToken.DNS.text())));
        return permissions
                .of(agent.tokens().ofDns())
                .map(granted -> granted.authorizer().allowsAny(Resource.SERVICE, Access.READ)
                                && granted.authorizer().allowsAny(Resource.NODE, Access.READ)
                        ? List.of(dnsReads(
                                node, agentless && !granted.allows(Resource.NODE, Access.READ, Agentless.NODE)))
                        : blind)
                .otherwise(cause -> ErrorCode.of(cause).isAclNotFound() ? Reply.of(blind) : Reply.failed(cause));
    }

    private static Observation dnsReads(String node, boolean missesAgentless) {
        return missesAgentless
                ? Problem.DNS_MISSES_AGENTLESS.observed("DNS on " + node
                        + " finds no cluster-owned services, because its token cannot read the node " + Agentless.NODE)
                : Observation.ok("dns", "DNS on " + node + " can read services");
    }

    /** Only the leader knows the state of the streams. */
    Reply<List<Observation>> peerings(QueryOptions options, Caller caller) {
        PeeringQuery query = new PeeringQuery(config.node().datacenter(), "", "", options);
        return agent.router()
                .call(PeeringMethods.LIST, query, caller)
                .map(response -> checkPeerings(response.value().all()));
    }

    static List<Observation> checkPeerings(List<Peering> peerings) {
        if (peerings.isEmpty()) {
            return List.of();
        }
        List<Observation> problems = new ArrayList<>();
        List<String> failing = namesIn(Peering.FAILING, peerings);
        if (!failing.isEmpty()) {
            problems.add(
                    Problem.PEERING_FAILING.observed("Peering is failing with " + String.join(", ", failing), failing));
        }
        List<String> terminated = namesIn(Peering.TERMINATED, peerings);
        if (!terminated.isEmpty()) {
            problems.add(Problem.PEERING_TERMINATED.observed(
                    "These peers have deleted the peering: " + String.join(", ", terminated), terminated));
        }
        return problems.isEmpty() ? List.of(Observation.ok("peering", "No peering is failing")) : problems;
    }

    private static List<String> namesIn(String state, List<Peering> peerings) {
        return peerings.stream()
                .filter(peering -> peering.state().equals(state))
                .map(Peering::name)
                .toList();
    }
}
