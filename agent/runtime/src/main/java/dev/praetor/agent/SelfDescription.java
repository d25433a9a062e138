package dev.praetor.agent;

import dev.praetor.agent.config.DebugConfig;
import dev.praetor.agent.config.NetworkConfig;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.TlsConfig;
import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.agent.http.handler.agent.AgentDescription;
import dev.praetor.agent.http.handler.agent.LocalStats;
import dev.praetor.agent.local.NodeIdentity;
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
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Describes this agent for {@code agent/self}. Thread-safe. */
final class SelfDescription implements AgentDescription {

    /** A configuration and its cached JSON encoding. */
    private record EncodedConfig(RuntimeConfig config, byte[] json) {}

    private final RuntimeConfig config;
    private volatile NodeIdentity node;
    private final Supplier<RuntimeConfig> current;
    private volatile @Nullable EncodedConfig cachedConfig;
    private final LocalStats local;
    private final Supplier<SortedMap<String, String>> certificates;
    private final Supplier<@Nullable Consensus> consensus;
    private final Supplier<Pools> pools;
    private final IntSupplier knownServers;
    private final Executor blocking;

    SelfDescription(
            RuntimeConfig config,
            NodeIdentity node,
            Supplier<RuntimeConfig> current,
            LocalStats local,
            Supplier<SortedMap<String, String>> certificates,
            Supplier<@Nullable Consensus> consensus,
            Supplier<Pools> pools,
            IntSupplier knownServers,
            Executor blocking) {
        this.config = config;
        this.node = node;
        this.current = current;
        this.local = local;
        this.certificates = certificates;
        this.consensus = consensus;
        this.pools = pools;
        this.knownServers = knownServers;
        this.blocking = blocking;
    }

    @Override
    public NodeIdentity node() {
        return node;
    }

    void node(NodeIdentity changed) {
        node = changed;
    }

    @Override
    public String primaryDatacenter() {
        return config.node().primaryDatacenter();
    }

    @Override
    public boolean server() {
        return config.node().server();
    }

    @Override
    public Pools pools() {
        return pools.get();
    }

    @Override
    public @Nullable Coord coordinate() {
        return config.settings().get(GossipKeys.DISABLE_COORDINATES)
                ? null
                : pools.get().lan().coordinate();
    }

    /** Encodes the configuration on the first request after it changes. This is too slow for an event loop. */
    @Override
    public Reply<byte[]> debugConfig() {
        RuntimeConfig now = current.get();
        EncodedConfig last = cachedConfig;
        if (last != null && last.config().equals(now)) {
            return Reply.of(last.json());
        }
        return Reply.by(blocking, () -> {
            EncodedConfig created = new EncodedConfig(now, DebugConfig.of(now, node.id()));
            cachedConfig = created;
            return created.json();
        });
    }

    @Override
    public SortedMap<String, SortedMap<String, String>> stats() {
        SortedMap<String, SortedMap<String, String>> sections = new TreeMap<>(local.sections());
        Consensus log = consensus.get();
        sections.put("serf_lan", new TreeMap<>(pools.get().lan().stats()));
        Pool wan = pools.get().wan();
        if (wan != null) {
            sections.put("serf_wan", new TreeMap<>(wan.stats()));
        }
        SortedMap<String, String> certificateStats = certificates.get();
        if (!certificateStats.isEmpty()) {
            sections.put("tls", certificateStats);
        }
        SortedMap<String, String> consul = new TreeMap<>();
        consul.put("acl", config.acl().enabled() ? "enabled" : "disabled");
        sections.put("consul", consul);
        if (!server()) {
            consul.put("known_servers", Integer.toString(knownServers.getAsInt()));
            consul.put("server", "false");
            return sections;
        }
        consul.put("bootstrap", Boolean.toString(config.node().bootstrap()));
        consul.put("known_datacenters", Long.toString(datacenters(wan)));
        consul.put("server", "true");
        consul.put("leader", Boolean.toString(log != null && log.leadership().leading()));
        consul.put("leader_addr", log == null ? "" : leaderAddress(log.leadership(), log.members()));
        if (log != null) {
            sections.put("raft", raft(log.stats(), log.members(), node.id()));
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
        NetworkConfig.Ports ports = config.network().ports();
        // Without a certificate the TLS port rejects every connection, and `connect envoy` must not choose it.
        TlsConfig.Listener tls = current.get().tls().grpc();
        boolean usable =
                tls.hasCertificate() || (tls.useAutoCert() && !config.node().server());
        return Map.entry(ports.grpc(), usable ? ports.grpcTls() : -1);
    }
}
