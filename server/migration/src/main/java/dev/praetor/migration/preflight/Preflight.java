package dev.praetor.migration.preflight;

import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.operator.RaftServer;
import dev.praetor.state.catalog.MeshGateways;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The checks that prevent a takeover. Each allows only what the tests against a real Consul cover. */
public final class Preflight {
    private static final Set<Integer> TESTED_SIZES = Set.of(1, 3, 5);
    private static final Set<String> TESTED_CA_PROVIDERS = Set.of("consul", "vault");

    private static final String USE_SNAPSHOT = "migrate with a snapshot (see docs/migrate/snapshot.md)";

    private Preflight() {}

    /** Checks the releases in this datacenter and on the servers that are federated with it. */
    public static Finding version(List<LanAgent> agents, List<LanAgent> wanPool) {
        Set<String> localIds = agents.stream().map(LanAgent::id).collect(Collectors.toSet());
        return new Releases(
                        agents.stream().filter(LanAgent::runsConsul).toList(),
                        wanPool.stream()
                                .filter(server -> server.runsConsul() && !localIds.contains(server.id()))
                                .toList())
                .check();
    }

    /** Checks that Consul's servers are alive, are exactly the voters among {@code peers}, and have a leader. */
    public static Finding servers(List<LanAgent> agents, List<RaftServer> peers) {
        List<LanAgent> servers =
                agents.stream().filter(LanAgent::isConsulServer).toList();
        if (servers.isEmpty()) {
            return Finding.fail(
                    "servers",
                    "No Consul server is in the LAN pool",
                    "Use a management token and an agent that has joined Consul's datacenter");
        }
        List<String> failed = servers.stream()
                .filter(server -> server.status() != MemberStatus.ALIVE)
                .map(LanAgent::name)
                .toList();
        if (!failed.isEmpty()) {
            return Finding.fail(
                    "servers",
                    "Consul is not running on " + Names.join(failed),
                    "Start each server, or remove it with: consul force-leave NAME");
        }
        List<RaftServer> voters = peers.stream().filter(RaftServer::voter).toList();
        Set<String> serverIds = servers.stream().map(LanAgent::id).collect(Collectors.toSet());
        Optional<RaftServer> leader = voters.stream()
                .filter(voter -> voter.leader() && serverIds.contains(voter.id()))
                .findFirst();
        if (leader.isEmpty()) {
            return Finding.fail(
                    "servers",
                    "No Consul server is the leader",
                    "Restore Consul's quorum, unless Praetor has already taken over; see: praetor migrate status");
        }
        List<String> strangers = voters.stream()
                .filter(voter -> !serverIds.contains(voter.id()))
                .map(RaftServer::address)
                .toList();
        if (!strangers.isEmpty()) {
            return Finding.fail(
                    "servers",
                    "Some voters are not running Consul servers: " + Names.join(strangers),
                    "Remove each with: consul operator raft remove-peer -address=ADDRESS");
        }
        Set<String> voterIds = voters.stream().map(RaftServer::id).collect(Collectors.toSet());
        List<String> waiting = servers.stream()
                .filter(server -> !voterIds.contains(server.id()))
                .map(LanAgent::name)
                .toList();
        if (!waiting.isEmpty()) {
            return Finding.fail(
                    "servers",
                    "Some Consul servers are not voters: " + Names.join(waiting),
                    "Wait for autopilot to promote them; see: consul operator raft list-peers");
        }
        if (peers.stream().anyMatch(peer -> peer.address().startsWith("["))) {
            return Finding.fail(
                    "servers", "A takeover is untested with IPv6 server addresses", "Instead, " + USE_SNAPSHOT);
        }
        if (!TESTED_SIZES.contains(servers.size())) {
            return Finding.fail(
                    "servers",
                    "A takeover is untested with " + servers.size() + " Consul servers",
                    "Run 1, 3 or 5 servers, or " + USE_SNAPSHOT);
        }
        return Finding.ok(
                "servers", leader.get().node() + " is the leader, and all voters are alive (" + servers.size() + ")");
    }

    /** Checks that the running Praetor servers, if there are any yet, can replace Consul's. */
    public static Finding standbys(List<LanAgent> agents) {
        List<LanAgent> standbys = agents.stream().filter(LanAgent::isStandby).toList();
        if (standbys.isEmpty()) {
            return Finding.ok("standbys", "No standby is running yet");
        }
        boolean acls = agents.stream().filter(LanAgent::isConsulServer).anyMatch(LanAgent::hasAcls);
        List<String> different = standbys.stream()
                .filter(standby -> standby.hasAcls() != acls)
                .map(LanAgent::name)
                .toList();
        if (!different.isEmpty() && agents.stream().anyMatch(LanAgent::isConsulServer)) {
            return Finding.fail(
                    "standbys",
                    "acl.enabled is " + acls + " on Consul's servers, but not on " + Names.join(different),
                    "Copy Consul's acl block there, and restart");
        }
        String names = Names.join(standbys.stream().map(LanAgent::name).toList());
        if (standbys.stream()
                        .map(LanAgent::cluster)
                        .filter(id -> !id.isEmpty())
                        .distinct()
                        .count()
                > 1) {
            return Finding.fail(
                    "standbys",
                    "The standbys have formed separate Raft clusters: " + names,
                    "If Consul is still in charge, set bootstrap_expect to the number of standbys, and start them"
                            + " with empty data directories");
        }
        return TESTED_SIZES.contains(standbys.size())
                ? Finding.ok("standbys", "Praetor is running on " + names)
                : Finding.fail(
                        "standbys",
                        "A takeover is untested with " + standbys.size() + " running standbys: " + names,
                        "Run 1, 3 or 5 standbys");
    }

    /** Checks the mesh CA's provider, which is empty if the mesh is disabled. */
    public static Finding ca(String provider) {
        if (provider.isEmpty()) {
            return Finding.ok("ca", "The service mesh has no CA");
        }
        return TESTED_CA_PROVIDERS.contains(provider)
                ? Finding.ok("ca", "Praetor supports the CA provider " + provider)
                : Finding.fail(
                        "ca",
                        "Praetor does not support the CA provider " + provider,
                        "Switch to the consul or vault provider with: consul connect ca set-config");
    }

    /**
     * Checks how the datacenters are federated.
     *
     * @param gatewayMeta the service metadata of the mesh gateways of all datacenters
     */
    public static Finding federation(List<? extends Map<String, ?>> gatewayMeta) {
        return gatewayMeta.stream().anyMatch(meta -> "1".equals(meta.get(MeshGateways.WAN_FEDERATION_KEY)))
                ? Finding.fail(
                        "federation",
                        "A takeover is untested with WAN federation through mesh gateways",
                        "Instead, " + USE_SNAPSHOT)
                : Finding.ok("federation", "No datacenter federates through mesh gateways");
    }

    /**
     * Checks that the standbys of a federated datacenter will reach the other datacenters. Until the takeover, Consul
     * forwards those requests for them, so a blocked WAN port would go unnoticed.
     *
     * @param datacenters the datacenters that Consul knows
     * @param wan the WAN pool as a standby sees it
     */
    static Finding wanPool(List<String> datacenters, List<LanAgent> lan, List<LanAgent> wan) {
        Set<String> joined = wan.stream().anyMatch(LanAgent::isConsulServer)
                ? wan.stream().filter(LanAgent::isStandby).map(LanAgent::id).collect(Collectors.toSet())
                : Set.of();
        List<String> missing = lan.stream()
                .filter(agent -> agent.isStandby() && !joined.contains(agent.id()))
                .map(LanAgent::name)
                .toList();
        return datacenters.size() > 1 && !missing.isEmpty()
                ? Finding.fail(
                        "federation",
                        "These standbys have not joined Consul's WAN pool: " + Names.join(missing),
                        "Open their ports.serf_wan to Consul's servers, and try again")
                : Finding.ok("federation", "The standbys can reach the other datacenters");
    }

    /**
     * Checks for mesh topologies that a takeover would break or has not been tested with.
     *
     * @param enrollsWithSecondaryCa whether client agents get their certificates from a secondary's built-in CA. Those
     *     have an empty issuer, which Java's TLS rejects
     */
    public static Finding topology(boolean peersThroughGateways, boolean enrollsWithSecondaryCa) {
        if (enrollsWithSecondaryCa) {
            return Finding.fail(
                    "topology",
                    "Praetor rejects the auto_encrypt and auto_config certificates of a secondary's built-in CA",
                    "Give the client agents their own certificates and disable both settings, or " + USE_SNAPSHOT);
        }
        return peersThroughGateways
                ? Finding.fail(
                        "topology", "A takeover is untested with PeerThroughMeshGateways", "Instead, " + USE_SNAPSHOT)
                : Finding.ok("topology", "Peers and client agents can connect to Praetor's servers");
    }

    /** Returns the failed checks and their fixes as one message, if there are any. */
    public static Optional<String> refusal(List<Finding> findings) {
        return findings.stream()
                .filter(finding -> finding.level().equals("fail"))
                .map(finding ->
                        "the check \"" + finding.id() + "\" failed: " + finding.message() + ". " + finding.fix())
                .reduce((first, second) -> first + "; " + second);
    }
}
