package dev.praetor.server.raft;

import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Member;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.UserEvent;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.protocol.StatusMethods;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.delivery.PeerClient;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.members.ServerMember;
import dev.praetor.server.members.ServerRule;
import dev.praetor.server.settings.ServerSettings;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;

/**
 * Implements {@code bootstrap_expect}: bootstraps a cluster from the servers in gossip. Checks on every change to the
 * pool. Thread-safe.
 */
public final class Bootstrap implements PoolListener {

    private static final Duration RPC_TIMEOUT = Duration.ofSeconds(5);

    private final Pools pools;
    private final ServerRule rule;
    private final BootstrapExpect expect;

    /**
     * The first check happens on {@link #check} or a member event.
     *
     * @param rule decides which servers may be Raft peers
     * @param executor runs one task at a time
     */
    public Bootstrap(
            ServerSettings settings,
            Consensus consensus,
            Pools pools,
            ServerRule rule,
            ServerLinks links,
            Timers timers,
            Executor executor) {
        this.pools = pools;
        this.rule = rule;
        PeerClient client = new PeerClient(links.calls());
        expect = new BootstrapExpect(
                new ExpectedServers(settings.bootstrapExpect(), settings.datacenter()),
                settings.nodeId(),
                this::candidates,
                new ConsensusLog(consensus),
                server -> client.call(server, StatusMethods.PEERS, DCSpecificRequestCodec.ZERO, RPC_TIMEOUT),
                timers,
                executor);
    }

    /** Checks whether the expected servers are present. */
    public void check() {
        expect.check();
    }

    @Override
    public void member(MemberEvent event) {
        expect.check();
    }

    @Override
    public void event(UserEvent event) {}

    private List<ExpectedServers.Candidate> candidates() {
        return pools.lan().members().stream()
                .filter(member -> member.status() == MemberStatus.ALIVE)
                .map(ServerMember::of)
                .filter(Objects::nonNull)
                .filter(server -> !rule.ignores(server))
                // Read replicas neither vote nor count toward the expected number.
                .filter(server -> !server.nonVoter())
                .map(this::candidate)
                .toList();
    }

    private ExpectedServers.Candidate candidate(ServerMember server) {
        return new ExpectedServers.Candidate(
                server.id(),
                new ServerAddress(server.datacenter(), server.name(), server.address(), server.tls()),
                server.bootstrap(),
                server.expect(),
                rule.rejectionReason(server).isEmpty());
    }

    /** Adapts the Raft node for bootstrapping. */
    private record ConsensusLog(Consensus consensus) implements BootstrapExpect.Log {

        @Override
        public boolean isEmpty() {
            return consensus.members().isEmpty() && consensus.stats().lastLogIndex() == 0;
        }

        @Override
        public void bootstrap(List<ExpectedServers.Candidate> servers) {
            consensus.bootstrap(servers.stream()
                    .map(server -> new Member(server.id(), server.address().hostAndPort(), true))
                    .toList());
        }
    }
}
