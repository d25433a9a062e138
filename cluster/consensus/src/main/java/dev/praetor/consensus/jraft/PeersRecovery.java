package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.Terms;
import com.alipay.sofa.jraft.core.Voters;
import dev.praetor.consensus.ConsensusStartException;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.jraft.repair.RaftFiles;
import dev.praetor.consensus.jraft.rpc.Peers;
import dev.praetor.consensus.jraft.rpc.RaftTransport;
import dev.praetor.consensus.jraft.storage.ForcedPeersFile;
import dev.praetor.consensus.jraft.storage.ForcedPeersFile.Stored;
import dev.praetor.consensus.jraft.storage.Position;
import dev.praetor.model.recovery.ClusterIds;
import dev.praetor.model.recovery.ForcedPeers;
import dev.praetor.model.recovery.RaftPosition;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies {@code peers.json}, with which an operator replaces the configuration of stopped members.
 *
 * <p>The survivors start one by one, and cannot know which of them has the newest log. So none changes its log. Each
 * replaces its configuration in memory, at every start until a leader has written one, and an ordinary election picks
 * the newest log. Committing each survivor's log first would not work: it would fork the survivors.
 *
 * <p>Unless the change is {@linkplain PeersChange#isSafe safe}, it starts a new generation, whose leader skips the
 * indexes of lost writes before any other command. Survivors with different logs may disagree on that. Those that stay
 * behind, like those without the file, learn of the new generation as they do after {@code raft recover}, and adopt it.
 *
 * <p>The lost servers may have used the next terms, and a survivor that starts late may hold their entries. Raft takes
 * entries with the same index and term for equal, so the term jumps. An entry's term then also shows whether it was
 * written after the recovery, so no progress has to be stored.
 *
 * <p>Queries are thread-safe and do not block. Changes hold the lock of {@link JRaftRecovery}.
 */
final class PeersRecovery {
    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");

    /** The term continues at the next multiple of this number. */
    private static final long TERM_STEP = 1_000_000;

    private final RaftFiles files;
    private final Generation generation;
    private final PeersFile request;
    private final ForcedPeersFile file;
    private final List<Member> listed;
    private volatile @Nullable Stored stored;
    private volatile boolean configured;

    /**
     * Call after intact files have been opened, and before Raft starts.
     *
     * @throws ConsensusStartException if {@code peers.json} cannot be applied, in which case nothing was changed
     */
    PeersRecovery(JRaftSettings settings, RaftFiles files, Generation generation) throws IOException {
        this.files = files;
        this.generation = generation;
        request = new PeersFile(settings.peersDirectory());
        file = new ForcedPeersFile(settings.directory());
        listed = request.read(settings.self().id());
        if (!listed.isEmpty() && files.damage() != null) {
            throw new ConsensusStartException(
                    "recovery failed: " + files.damage() + ". Delete this server's peers.json, and recover from"
                            + " the healthy servers only; this server then copies their data",
                    null);
        }
        if (!listed.isEmpty() && files.isNew()) {
            throw new ConsensusStartException(
                    "recovery failed: refused to recover cluster with no initial state, this is probably an operator"
                            + " error",
                    null);
        }
        if (files.isNew()) {
            file.delete();
        }
        Stored last = files.damage() == null ? file.load() : null;
        stored = last != null && last.peers().cluster().equals(files.cluster.name()) ? last : null;
        configured = listed.isEmpty() && appliedAfter(files.mark.synced()) == null;
    }

    /** Returns false while Raft still has the configuration that is to be replaced, and so must not act. */
    boolean isConfigured() {
        return configured;
    }

    /** Call once Raft has read its log, unless the member {@link #isConfigured}. */
    void start(NodeImpl node, RaftTransport transport, RaftPosition position) throws IOException {
        if (!listed.isEmpty()) {
            ForcedPeers peers = plan(new PeersChange(position, listed));
            if (peers != null) {
                store(peers, transport);
            }
            request.delete();
        }
        configure(node);
    }

    /** Returns null if there is nothing to change. */
    private @Nullable ForcedPeers plan(PeersChange change) {
        ForcedPeers previous = peers();
        if (previous != null && mustSkipIndexes()) {
            // The other survivors may apply the same list only once.
            return previous.voters().equals(change.voters())
                    ? change.inGeneration(previous.cluster())
                    : change.inNextGeneration();
        }
        if (!change.isSafe() || generation.isAwaitingSnapshot() || generation.isLeadingRecovery()) {
            return change.inNextGeneration();
        }
        return change.isEmpty() && appliedAfter(files.mark.synced()) == null ? null : change.inSameGeneration();
    }

    /** Moves this running member to the generation that another survivor has started. */
    void adopt(NodeImpl node, RaftTransport transport, ForcedPeers peers) throws IOException {
        configured = false;
        store(peers, transport);
        configure(node);
    }

    private void store(ForcedPeers peers, RaftTransport transport) throws IOException {
        Position last = files.mark.synced();
        // Members without data get no configuration, because they could elect each other.
        if (last.index() > 0) {
            Stored unfinished = appliedAfter(last);
            long term = unfinished == null ? (files.meta.getTerm() / TERM_STEP + 1) * TERM_STEP : unfinished.term();
            Stored next = new Stored(peers, term);
            file.save(next);
            stored = next;
        }
        if (peers.startsGeneration()) {
            files.cluster.advance(peers.cluster());
            generation.forget();
            transport.disconnectAll();
            LOG.atWarn()
                    .addKeyValue("generation", ClusterIds.generation(peers.cluster()))
                    .addKeyValue("voters", String.join(",", peers.voters()))
                    .log("recovering from lost quorum");
        }
    }

    private void configure(NodeImpl node) throws IOException {
        Stored unfinished = appliedAfter(files.mark.synced());
        if (unfinished != null) {
            Configuration configuration =
                    EngineOptions.voters(unfinished.peers().voters());
            unfinished.peers().nonVoters().forEach(id -> configuration.addLearner(Peers.nonVoter(id)));
            Terms.raise(node, unfinished.term());
            Status status = Voters.replace(node, configuration);
            if (!status.isOk()) {
                throw new IOException("cannot replace the Raft configuration: " + status.getErrorMsg());
            }
        }
        configured = true;
    }

    /** Drops the peers, because a later recovery has replaced them. The file names the old cluster ID, so it can stay. */
    void forget() {
        stored = null;
    }

    @Nullable
    ForcedPeers peers() {
        Stored last = stored;
        return last == null ? null : last.peers();
    }

    /** Returns whether this member has moved to a new generation, but has applied none of its commands yet. */
    boolean mustSkipIndexes() {
        return startedGenerationAfter(files.mark.committed());
    }

    /** Returns whether this member has moved to a new generation that is later than an entry. */
    boolean startedGenerationAfter(Position entry) {
        Stored last = appliedAfter(entry);
        return last != null && last.peers().startsGeneration();
    }

    /** Returns the stored peers if an entry predates them, and otherwise null. */
    private @Nullable Stored appliedAfter(Position entry) {
        Stored last = stored;
        return last != null && entry.term() < last.term() ? last : null;
    }
}
