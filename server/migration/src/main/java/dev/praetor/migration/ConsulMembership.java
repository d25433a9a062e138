package dev.praetor.migration;

import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.cluster.MismatchTag;
import dev.praetor.migration.plan.ConsulView;
import dev.praetor.migration.preflight.CatalogPreflight;
import dev.praetor.migration.preflight.Preflight;
import dev.praetor.migration.preflight.RpcPreflight;
import dev.praetor.migration.settings.SettingsPreflight;
import dev.praetor.migration.settings.SettingsSources;
import dev.praetor.migration.standby.ConsulServers;
import dev.praetor.migration.standby.Replies;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.migration.ConsulServerLog;
import dev.praetor.model.operator.RaftServer;
import dev.praetor.model.operator.RaftStats;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.Nothing;
import dev.praetor.protocol.StatusMethods;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.members.ServerMember;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.stored.StoredObjects;
import dev.praetor.server.stored.VaultCheck;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds Consul's servers, and checks that they can be taken over. Thread-safe. */
final class ConsulMembership {

    /** How long a restarted server that is still alone in the LAN pool waits to rejoin it. */
    private static final Duration REJOIN_WAIT = Duration.ofSeconds(2);

    private static final Duration REJOIN_POLL = Duration.ofMillis(20);

    private final ConsulServers consul;
    private final ServerContext context;
    private final long rejoinDeadline;
    private final SettingsSources settings;
    private final AtomicReference<List<String>> warnings = new AtomicReference<>(List.of());

    /** The index of the Vault CA configuration that passed on every standby since the last preflight, or 0. */
    private volatile long checkedVault;

    ConsulMembership(ConsulServers consul, ServerContext context, SettingsSources settings) {
        this.settings = settings;
        this.consul = consul;
        this.context = context;
        this.rejoinDeadline = System.nanoTime() + REJOIN_WAIT.toNanos();
    }

    /** Returns the names of the servers that have not left. */
    List<String> names() {
        return consul.members().stream()
                .filter(member -> member.status() != MemberStatus.LEFT)
                .map(ServerMember::name)
                .sorted()
                .toList();
    }

    /** Finds a live server by its ID. Raft messages do not name their receiver, and a recorded address may be reused. */
    ServerAddress locate(ConsulServerLog server) throws IOException {
        return alive().stream()
                .filter(member -> member.id().equals(server.id()))
                .findFirst()
                .orElseThrow(() -> new IOException("not alive in the LAN pool"))
                .rpcAddress();
    }

    /** Runs the preflight and returns the voters. Blocks. */
    List<ConsulServerLog> check(String token, boolean settingsChecked) throws IOException {
        List<ServerMember> servers = alive();
        if (servers.isEmpty()) {
            throw new IOException("no Consul server is alive in the LAN pool; join Consul's datacenter first");
        }
        new RpcPreflight(context, consul, servers.getFirst().rpcAddress()).check(token);
        for (ServerMember server : servers) {
            if (peers(server.rpcAddress(), token)
                    .noneMatch(peer -> peer.id().equals(context.settings().nodeId()))) {
                throw new IOException("the Consul server " + server.name() + " does not list "
                        + context.settings().nodeName() + " as a Raft peer yet; try again");
            }
        }
        checkSettingsAndCatalog(servers, token, settingsChecked);

        return servers.stream()
                .map(server -> new ConsulServerLog(server.id(), server.name(), server.raftAddress(), 0, 0))
                .toList();
    }

    /** Returns the live servers. Blocks briefly after a restart, because a single server leads before it rejoins. */
    List<ConsulServerLog> liveServers() throws IOException {
        Pool lan = context.pools().lan();
        try {
            while (lan.aliveMembers() <= 1 && rejoinDeadline - System.nanoTime() > 0) {
                Thread.sleep(REJOIN_POLL);
            }
        } catch (InterruptedException abandoned) {
            throw Replies.interrupted();
        }
        return alive().stream()
                .map(server -> new ConsulServerLog(server.id(), server.name(), server.raftAddress(), 0, 0))
                .toList();
    }

    /** Blocks. */
    ConsulView inspect(ConsulServerLog server) throws IOException {
        ServerAddress address = locate(server);
        RaftStats log = consul.call(address, StatusMethods.RAFT_STATS, Nothing.INSTANCE);
        List<String> peers = consul.call(address, StatusMethods.PEERS, DCSpecificRequestCodec.ZERO);
        String leader = consul.call(address, StatusMethods.LEADER, DCSpecificRequestCodec.ZERO);
        return new ConsulView(
                address.hostAndPort(),
                log,
                Objects.requireNonNullElse(peers, List.of()),
                leader.equals(address.hostAndPort()));
    }

    private void checkSettingsAndCatalog(List<ServerMember> servers, String token, boolean settingsChecked)
            throws IOException {
        checkedVault = 0;
        List<Finding> findings = new ArrayList<>();
        findings.add(new SettingsPreflight(context, consul, settings).check(servers, token, settingsChecked));
        Optional<String> refusal = Preflight.refusal(findings);
        if (refusal.isPresent()) {
            throw new IOException(refusal.get());
        }
        findings.addAll(new CatalogPreflight(context, consul).check(servers, token));
        warnings.set(findings.stream()
                .filter(finding -> finding.level().equals("warn"))
                .map(finding -> finding.message() + ". " + finding.fix())
                .toList());
    }

    /** Checks the Vault CA of a copy on the other standbys. Blocks, unless it is the one that the rehearsal copied. */
    void requireVaultFiles(String token) throws IOException {
        long index = VaultCheck.of(context.consensus().snapshot(), StoredObjects.Host.of(context.settings()))
                .index();
        if (index != 0 && index != checkedVault) {
            new SettingsPreflight(context, consul, settings).requireVaultFiles(index, token);
            checkedVault = index;
        }
    }

    /** Returns the warnings of the last preflight, once. */
    List<String> takeWarnings() {
        return warnings.getAndSet(List.of());
    }

    /** Names the servers that are not voters after a handback. Blocks. */
    List<String> missingVoters(List<ConsulServerLog> unsealed, String token) {
        if (unsealed.isEmpty()) {
            return List.of();
        }
        Set<String> voters;
        try {
            voters = voters(locate(unsealed.getFirst()), token);
        } catch (IOException unavailable) {
            voters = Set.of();
        }
        if (!voters.contains(unsealed.getFirst().id())) {
            // That server is unreachable or still has the seal, so use the voters that the handback named.
            voters = unsealed.stream().map(ConsulServerLog::id).collect(Collectors.toSet());
        }
        Map<String, String> names = consul.members().stream()
                .filter(member -> member.status() != MemberStatus.LEFT)
                .collect(Collectors.toMap(ServerMember::id, ServerMember::name, (first, _) -> first));
        return VoterWarnings.of(names, voters);
    }

    /** Names the standbys that do not relay because of a setting. */
    List<String> mismatches() {
        return MismatchTag.describe(context.pools().lan().members());
    }

    /** Returns the IDs of the voters in a server's own configuration. Blocks. */
    Set<String> voters(ServerAddress server, String token) throws IOException {
        return peers(server, token)
                .filter(RaftServer::voter)
                .map(RaftServer::id)
                .collect(Collectors.toSet());
    }

    private Stream<RaftServer> peers(ServerAddress server, String token) throws IOException {
        return consul
                .peers(
                        server,
                        new QueryOptionsBuilder().token(token).allowStale(true).build())
                .stream();
    }

    private List<ServerMember> alive() {
        return consul.members().stream()
                .filter(member -> member.status() == MemberStatus.ALIVE)
                .toList();
    }
}
