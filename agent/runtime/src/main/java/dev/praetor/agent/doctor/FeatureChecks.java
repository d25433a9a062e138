package dev.praetor.agent.doctor;

import dev.praetor.agent.acl.LocalPermissions;
import dev.praetor.agent.cluster.PeerPortTag;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.NetworkKeys;
import dev.praetor.agent.join.CredentialFiles;
import dev.praetor.agent.join.EnrolledAgent;
import dev.praetor.agent.join.MembershipJobs;
import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.peering.PeeringQuery;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.PeeringMethods;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The checks of {@code doctor} for peerings, and for features that an enrolled agent may lack. Thread-safe. */
public record FeatureChecks(
        RuntimeConfig config,
        EnrolledAgent agent,
        MembershipJobs membership,
        LocalPermissions permissions,
        Supplier<Pools> pools) {

    /** Returns the findings that need no server. */
    List<Finding> local() {
        List<Finding> findings = new ArrayList<>(membership.findings());
        if (!findings.isEmpty()) {
            findings.add(grpc(config, PeerPortTag.servers(pools.get().lan())));
        }
        return findings;
    }

    /** Returns an addition to the error of an agent that cannot check tokens. It reveals nothing about the cluster. */
    String isolation() {
        return membership.findings().stream()
                .filter(finding -> finding.level().equals("fail"))
                .map(finding -> ". This agent gossips with too few servers. " + finding.fix())
                .collect(Collectors.joining());
    }

    static Finding grpc(RuntimeConfig config, List<String> closedToPeers) {
        String node = config.node().name();
        boolean open = !config.network().grpc().isEmpty()
                || !config.network().grpcTls().isEmpty();
        List<String> problems = new ArrayList<>();
        if (!open && !config.settings().has(NetworkKeys.GRPC_PORT)) {
            problems.add(node + " has no gRPC port for sidecars and gateways");
        }
        if (!closedToPeers.isEmpty()) {
            problems.add("Peers cannot reach the grpc_tls port of " + String.join(", ", closedToPeers));
        }
        return problems.isEmpty()
                ? Finding.ok("grpc", node + (open ? " serves gRPC" : " has gRPC disabled"))
                : Finding.warn(
                        "grpc",
                        String.join(". ", problems),
                        "On each of these machines, run praetor setup grpc and restart the agent");
    }

    Reply<List<Finding>> dns() {
        boolean agentless = pools.get().lan().members().stream()
                .anyMatch(member -> member.status() == MemberStatus.ALIVE
                        && !member.tag(Agentless.TAG).isEmpty());
        boolean enrolled = CredentialFiles.of(config) != null;
        if (!(enrolled || agentless) || config.network().dns().isEmpty()) {
            return Reply.of(List.of());
        }
        String node = config.node().name();
        List<Finding> blind = List.of(Finding.warn(
                "dns",
                "DNS on " + node + " finds no services, because it has no token that can read them",
                enrolled
                        ? "Run praetor setup dns, and remove any acl.tokens.dns; or close the port with ports { dns ="
                                + " -1 }"
                        : "Set acl.tokens.dns to a token that can read your services and their nodes, including "
                                + Agentless.NODE));
        return permissions
                .of(agent.tokens().ofDns())
                .map(granted -> granted.authorizer().allowsAny(Resource.SERVICE, Access.READ)
                                && granted.authorizer().allowsAny(Resource.NODE, Access.READ)
                        ? List.of(dnsReads(
                                node, agentless && !granted.allows(Resource.NODE, Access.READ, Agentless.NODE)))
                        : blind)
                .otherwise(cause -> ErrorCode.of(cause).isAclNotFound() ? Reply.of(blind) : Reply.failed(cause));
    }

    private static Finding dnsReads(String node, boolean missesAgentless) {
        return missesAgentless
                ? Finding.warn(
                        "dns",
                        "DNS on " + node + " finds no cluster-owned services, because its token cannot read the node "
                                + Agentless.NODE,
                        "Add this rule to a policy of the DNS token: node \"" + Agentless.NODE
                                + "\" { policy = \"read\" }")
                : Finding.ok("dns", "DNS on " + node + " can read services");
    }

    /** Only the leader knows the state of the streams. */
    Reply<List<Finding>> peerings(QueryOptions options, Caller caller) {
        PeeringQuery query = new PeeringQuery(config.node().datacenter(), "", "", options);
        return agent.router()
                .call(PeeringMethods.LIST, query, caller)
                .map(response -> checkPeerings(response.value().all()));
    }

    static List<Finding> checkPeerings(List<Peering> peerings) {
        if (peerings.isEmpty()) {
            return List.of();
        }
        List<String> failing = peerings.stream()
                .filter(peering -> peering.state().equals(Peering.FAILING))
                .map(Peering::name)
                .toList();
        return List.of(
                failing.isEmpty()
                        ? Finding.ok("peering", "No peering is failing")
                        : Finding.fail(
                                "peering",
                                "Peering is failing with " + String.join(", ", failing),
                                "Check that the dialing cluster can reach the other's grpc_tls port or mesh gateways;"
                                        + " see: praetor peering read -name "
                                        + failing.getFirst()));
    }
}
