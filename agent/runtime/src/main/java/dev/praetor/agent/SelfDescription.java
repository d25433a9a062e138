package dev.praetor.agent;

import dev.praetor.agent.config.DebugConfig;
import dev.praetor.agent.config.HeartbeatConfig;
import dev.praetor.agent.config.NetworkConfig;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.TlsConfig;
import dev.praetor.agent.http.handler.agent.AgentDescription;
import dev.praetor.agent.http.handler.agent.AgentRoutes;
import dev.praetor.agent.http.handler.agent.ClusterApi;
import dev.praetor.agent.http.handler.agent.Leave;
import dev.praetor.agent.http.handler.agent.LocalStats;
import dev.praetor.agent.http.handler.agent.MetricsRead;
import dev.praetor.agent.join.CredentialFiles;
import dev.praetor.agent.local.NodeIdentity;
import dev.praetor.agent.tls.CertificateExpiryMonitor;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.RaftStats;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.model.catalog.Coord;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Describes this agent for {@code agent/self}. Thread-safe. */
final class SelfDescription implements AgentDescription {

    /** A configuration and its cached JSON encoding. */
    private record EncodedConfig(RuntimeConfig config, byte[] json) {}

    private final AgentContext agent;
    private final LocalStats local;
    private final CertificateExpiryMonitor certificates;
    private volatile @Nullable EncodedConfig cachedConfig;

    SelfDescription(AgentContext agent, LocalStats local, CertificateExpiryMonitor certificates) {
        this.agent = agent;
        this.local = local;
        this.certificates = certificates;
    }

    /** Registers the endpoints for the agent itself. */
    void register(ApiModule http, LocalComponents components, Leave.Action leave, MetricsRead.Problems problems) {
        AgentRoutes.registerSelf(
                agent.routes,
                components.api(ClusterApi.off(http.api()), http.guard()),
                this,
                agent.gossip::get,
                agent.router,
                CredentialFiles.of(agent.config) == null ? null : http.api().router(),
                agent.tokens,
                agent.metrics,
                problems,
                agent.host.logs(),
                agent.blocking,
                leave,
                agent.host.reload());
    }

    @Override
    public NodeIdentity node() {
        return agent.node();
    }

    @Override
    public String primaryDatacenter() {
        return agent.config.node().primaryDatacenter();
    }

    @Override
    public boolean server() {
        return agent.config.node().server();
    }

    @Override
    public Pools pools() {
        return agent.pools();
    }

    @Override
    public @Nullable Coord coordinate() {
        return HeartbeatConfig.hasCoordinate(agent.config.settings())
                ? agent.pools().lan().coordinate()
                : null;
    }

    /** Encodes the configuration on the first request after it changes. This is too slow for an event loop. */
    @Override
    public Reply<byte[]> debugConfig() {
        RuntimeConfig now = agent.current();
        EncodedConfig last = cachedConfig;
        if (last != null && last.config().equals(now)) {
            return Reply.of(last.json());
        }
        return Reply.by(agent.blocking, () -> {
            EncodedConfig created = new EncodedConfig(now, DebugConfig.of(now, agent.nodeId));
            cachedConfig = created;
            return created.json();
        });
    }

    @Override
    public SortedMap<String, SortedMap<String, String>> stats() {
        SortedMap<String, SortedMap<String, String>> sections = new TreeMap<>(local.sections());
        Consensus log = agent.consensus();
        sections.put("serf_lan", new TreeMap<>(agent.pools().lan().stats()));
        Pool wan = agent.pools().wan();
        if (wan != null) {
            sections.put("serf_wan", new TreeMap<>(wan.stats()));
        }
        SortedMap<String, String> certificateStats = certificates.stats();
        if (!certificateStats.isEmpty()) {
            sections.put("tls", certificateStats);
        }
        SortedMap<String, String> consul = new TreeMap<>();
        consul.put("acl", agent.permissions.isOff() ? "disabled" : "enabled");
        sections.put("consul", consul);
        if (!server()) {
            consul.put(
                    "known_servers",
                    Integer.toString(agent.gossip.created().servers().alive().size()));
            consul.put("server", "false");
            return sections;
        }
        consul.put("bootstrap", Boolean.toString(agent.config.node().bootstrap()));
        consul.put("known_datacenters", Long.toString(datacenters(wan)));
        consul.put("server", "true");
        consul.put("leader", Boolean.toString(log != null && log.leadership().leading()));
        consul.put("leader_addr", log == null ? "" : leaderAddress(log.leadership(), log.members()));
        if (log != null) {
            sections.put("raft", raft(log.stats(), log.members(), agent.nodeId));
        }
        return sections;
    }

    private static long datacenters(@Nullable Pool wan) {
        return wan == null
                ? 1
                : wan.members().stream()
                        .map(member -> member.tag("dc"))
                        .distinct()
                        .count();
    }

    private static String leaderAddress(Leadership leadership, List<Member> members) {
        return members.stream()
                .filter(member -> member.id().equals(leadership.leaderId()))
                .map(Member::address)
                .findFirst()
                .orElse("");
    }

    /** Returns the number of other voters, or 0 if this server is not a voter. */
    static long otherVoters(List<Member> members, String self) {
        List<String> voters =
                members.stream().filter(Member::voter).map(Member::id).toList();
        return voters.contains(self) ? voters.size() - 1 : 0;
    }

    private static SortedMap<String, String> raft(RaftStats stats, List<Member> members, String self) {
        SortedMap<String, String> raft = new TreeMap<>();
        StringBuilder configuration = new StringBuilder("[");
        for (Member member : members) {
            configuration
                    .append(configuration.length() > 1 ? " " : "")
                    .append("{Suffrage:")
                    .append(member.voter() ? "Voter" : "Nonvoter")
                    .append(" ID:")
                    .append(member.id())
                    .append(" Address:")
                    .append(member.address())
                    .append('}');
        }
        long contact = stats.lastContactMillis();
        raft.put("applied_index", Long.toString(stats.appliedIndex()));
        raft.put("commit_index", Long.toString(stats.commitIndex()));
        raft.put("fsm_pending", Long.toString(stats.fsmPending()));
        raft.put("last_contact", contact < 0 ? "never" : contact == 0 ? "0" : contact + "ms");
        raft.put("last_log_index", Long.toString(stats.lastLogIndex()));
        raft.put("last_log_term", Long.toString(stats.lastLogTerm()));
        raft.put("last_snapshot_index", Long.toString(stats.lastSnapshotIndex()));
        raft.put("last_snapshot_term", Long.toString(stats.lastSnapshotTerm()));
        raft.put("latest_configuration", configuration.append(']').toString());
        raft.put("latest_configuration_index", "0");
        raft.put("num_peers", Long.toString(otherVoters(members, self)));
        raft.put("protocol_version", "3");
        raft.put("protocol_version_max", "3");
        raft.put("protocol_version_min", "0");
        raft.put("snapshot_version_max", "1");
        raft.put("snapshot_version_min", "0");
        raft.put("state", stats.state());
        raft.put("term", Long.toString(stats.term()));
        return raft;
    }

    @Override
    public Map.Entry<Integer, Integer> grpcPorts() {
        NetworkConfig.Ports ports = agent.config.network().ports();
        // Without a certificate the TLS port rejects every connection, and `connect envoy` must not choose it.
        TlsConfig.Listener tls = agent.current().tls().grpc();
        boolean usable = tls.hasCertificate()
                || (tls.useAutoCert() && !agent.config.node().server());
        return Map.entry(ports.grpc(), usable ? ports.grpcTls() : -1);
    }
}
