package dev.praetor.server.leader;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.reply.Outcome;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.cluster.RaftClusters;
import dev.praetor.model.catalog.Node;
import dev.praetor.server.feature.MissingFeaturesException;
import dev.praetor.server.members.ServerMember;
import dev.praetor.server.members.ServerRule;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.table.Names;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the Raft configuration in sync with the servers in gossip. New servers are added as non-voters, and servers
 * that left are removed (wire-gossip.md row 9.6). Used on the leader's executor.
 */
final class RaftPeers {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");

    private final String self;
    private final Consensus consensus;
    private final Pool lan;
    private final ServerRule rule;
    private final SafeSteps steps;
    private final Executor retries;

    /** The peers for which a retry of the removal is scheduled. */
    private final Set<String> postponed = ConcurrentHashMap.newKeySet();

    /**
     * @param self this server's node ID
     * @param rule decides which servers may be Raft peers
     * @param retries runs a task on the leader's executor after a delay
     */
    RaftPeers(String self, Consensus consensus, SafeSteps steps, Pool lan, ServerRule rule, Executor retries) {
        this.self = self;
        this.consensus = consensus;
        this.lan = lan;
        this.rule = rule;
        this.steps = steps;
        this.retries = retries;
    }

    /** Returns whether a member's node ID is in the Raft configuration, whatever role it advertises. */
    boolean contains(dev.praetor.gossip.Member member) {
        return steps.isMember(member.tag("id"));
    }

    /**
     * Parses a member as a server, or returns null. A server has the reserved role for a moment after each start, and
     * keeps it in gossip if it stops then. So that role only keeps a live server from becoming a peer.
     */
    @Nullable
    ServerMember serverOf(dev.praetor.gossip.Member member) {
        return member.status() != MemberStatus.ALIVE || contains(member)
                ? ServerMember.ofPeer(member)
                : ServerMember.of(member);
    }

    /**
     * Adds a live server unless it is already a peer.
     *
     * @param rejected receives the reason why the server was not added, before {@code done} is called
     * @param done called on any thread with true when finished, or false if the caller should retry
     */
    void onJoin(ServerMember server, Consumer<String> rejected, Consumer<Boolean> done) {
        if (server.id().isEmpty() || server.id().equals(self) || rule.ignores(server) || steps.isMember(server.id())) {
            done.accept(true);
            return;
        }
        String rejection = RaftClusters.differ(lan.self(), server.member())
                ? "it belongs to a different Raft cluster"
                : rule.rejectionReason(server);
        if (!rejection.isEmpty()) {
            logRejected(server, rejection);
            rejected.accept("not added to Raft: " + rejection);
            done.accept(true);
            return;
        }
        if (server.bootstrap() && isBootstrapConflict(server)) {
            rejected.accept("not added to Raft: another server is in bootstrap mode too");
            done.accept(true);
            return;
        }
        String replaced = predecessorOf(server);
        if (!replaced.isEmpty()) {
            // If the predecessor must stay for now, the new server is needed all the more.
            remove(replaced, () -> {}, () -> add(server, rejected, done));
            return;
        }
        add(server, rejected, done);
    }

    private static void logRejected(ServerMember server, String reason) {
        LOG.atError()
                .addKeyValue("server", server.name())
                .addKeyValue("address", server.raftAddress())
                .addKeyValue("reason", reason)
                .log("not adding Raft peer");
    }

    /** Returns the ID of a stale peer at the server's address, or an empty string if there is none. */
    private String predecessorOf(ServerMember server) {
        return consensus.members().stream()
                .filter(member -> hasAddressOf(member, server) && !member.id().equals(self))
                .map(Member::id)
                .findFirst()
                .orElse("");
    }

    /** Gossip forgets a peer's address when a new server takes its name, but the catalog still has it. */
    private boolean hasAddressOf(Member peer, ServerMember server) {
        if (!peer.address().isEmpty()) {
            return peer.address().equals(server.raftAddress());
        }
        Node node = CatalogReads.nodeById(consensus.snapshot(), peer.id());
        return node != null
                && Names.same(node.node(), server.name())
                && node.address()
                        .equals(GoAddress.text(server.member().address().getAddress()));
    }

    private boolean isBootstrapConflict(ServerMember joined) {
        for (dev.praetor.gossip.Member member : lan.members()) {
            ServerMember other = ServerMember.of(member);
            if (other != null
                    && other.bootstrap()
                    && other.status() == MemberStatus.ALIVE
                    && other.datacenter().equals(joined.datacenter())
                    && !other.name().equals(joined.name())) {
                LOG.atError()
                        .addKeyValue("node_to_add", joined.name())
                        .addKeyValue("other", other.name())
                        .log("Two nodes are in bootstrap mode. Only one node should be in bootstrap mode, not"
                                + " adding Raft peer.");
                return true;
            }
        }
        return false;
    }

    private void add(ServerMember server, Consumer<String> rejected, Consumer<Boolean> done) {
        consensus
                .addMember(new Member(server.id(), server.raftAddress(), false))
                .whenDone(outcome -> {
                    if (outcome instanceof Outcome.Failure<Void>(Throwable cause)) {
                        rejected.accept("not added to Raft: " + cause.getMessage());
                    }
                    if (outcome instanceof Outcome.Failure<Void>(MissingFeaturesException missing)) {
                        logRejected(server, String.valueOf(missing.getMessage()));
                    } else if (outcome instanceof Outcome.Failure<Void>(Throwable cause)) {
                        LOG.atError()
                                .addKeyValue("server", server.name())
                                .addKeyValue("error", String.valueOf(cause.getMessage()))
                                .log("failed to add raft peer");
                        done.accept(false);
                        return;
                    }
                    done.accept(true);
                });
    }

    /**
     * Removes a server that left if it is still a peer, unless it has returned under another name. This server never
     * removes itself.
     *
     * @param approved runs on any thread just before the removal, and not at all if autopilot has removed the server
     * @param attempted called on any thread after the first attempt
     */
    void onLeave(String id, Runnable approved, Runnable attempted) {
        if (steps.isMember(id) && isLiveServer(id)) {
            attempted.run();
            return;
        }
        remove(id, approved, attempted);
    }

    /** Retries by ID, because gossip and the catalog may forget the server before it can be removed. */
    private void remove(String id, Runnable approved, Runnable attempted) {
        steps.remove(id, approved, removed -> {
            if (!removed && postponed.add(id)) {
                retries.execute(() -> retry(id, approved));
            }
            attempted.run();
        });
    }

    private void retry(String id, Runnable approved) {
        postponed.remove(id);
        if (consensus.leadership().leading()) {
            onLeave(id, approved, () -> {});
        }
    }

    private boolean isLiveServer(String id) {
        return lan.members().stream()
                .anyMatch(member -> member.status() == MemberStatus.ALIVE
                        && member.tag("id").equals(id)
                        && ServerMember.ofPeer(member) != null);
    }
}
