package dev.praetor.migration;

import com.alipay.sofa.jraft.core.State;
import dev.praetor.base.task.Tasks;
import dev.praetor.migration.plan.ConsulView;
import dev.praetor.migration.plan.Effects;
import dev.praetor.migration.plan.LogEffects;
import dev.praetor.migration.preflight.CopyCheck;
import dev.praetor.migration.raft.AppendEntries;
import dev.praetor.migration.raft.ConsulRaftClient;
import dev.praetor.migration.raft.InstallSnapshot;
import dev.praetor.migration.raft.LogReceiver;
import dev.praetor.migration.raft.RaftResponse;
import dev.praetor.migration.raft.RaftServer;
import dev.praetor.migration.replay.FinalSnapshot;
import dev.praetor.migration.replay.Replica;
import dev.praetor.migration.standby.ConsulServers;
import dev.praetor.migration.standby.Download;
import dev.praetor.migration.standby.LocalCluster;
import dev.praetor.migration.standby.PeerRedirect;
import dev.praetor.migration.standby.Replies;
import dev.praetor.migration.standby.Standby;
import dev.praetor.model.migration.ConsulServerLog;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.MigrationRequest;
import dev.praetor.model.operator.RaftStats;
import dev.praetor.protocol.Nothing;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.StatusMethods;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.server.module.ServerContext;
import dev.praetor.state.StateSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Performs the state machine's calls on the real clusters, during one of Praetor's terms. Thread-safe; calls block. */
final class ClusterEffects implements Effects {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.migration");

    /** A backstop: the state machine has shorter timeouts, after which the call is interrupted. */
    private static final Duration TIMEOUT = Duration.ofHours(1);

    /** Short, because Consul's leader is waiting, and another voter can respond instead. */
    private static final Duration TERM_TIMEOUT = Duration.ofSeconds(1);

    private final ServerContext context;
    private final LocalCluster cluster;
    private final CopyCheck copyCheck;
    private final ConsulServers consul;
    private final ConsulMembership membership;
    private final RaftServer self;
    private final ConsulRaftClient raft;
    private final PeerRedirect peers;
    private final ClusterLogEffects log;
    private final long term;

    /** Keeps an abandoned copy from finishing after a later one. */
    private final Lock copying = new ReentrantLock();

    private volatile String token = "";
    private volatile boolean settingsChecked;

    /** Whether requests are held, so that nothing may be written to Consul. */
    private volatile boolean paused;

    /** Immutable, so keeping it for the final check adds nothing to the pause. */
    private volatile @Nullable StateSnapshot stateAtCut;

    ClusterEffects(
            ConsulMembership membership,
            Standby standby,
            ServerContext context,
            Dialer dialer,
            Router router,
            LogReceiver receiver,
            long term) {
        this.context = context;
        this.cluster = standby.cluster();
        this.copyCheck = new CopyCheck(context);
        this.consul = standby.consul();
        this.membership = membership;
        this.self =
                new RaftServer(context.settings().nodeId(), context.settings().serverAddress());
        this.raft = new ConsulRaftClient(dialer, self);
        this.peers = new PeerRedirect(
                router, context.datacenter(), context.settings().nodeName(), membership::names);
        this.log = new ClusterLogEffects(
                context,
                receiver,
                new LogSources(),
                new Replica(context.proxySettings(), context.consensus(), consul::members),
                copying,
                term);
        this.term = term;
    }

    RaftServer self() {
        return self;
    }

    MigrationRecord record() {
        return cluster.record();
    }

    List<String> serverNames() {
        return membership.names();
    }

    /** Takes the operator's token for reading from Consul, and their confirmation. Recovery and the way back need neither. */
    void actFor(MigrationRequest request) {
        token = request.writeRequest().token();
        settingsChecked = request.settingsChecked();
    }

    /** Forgets the token, and undoes the operation's temporary changes in the background. Idempotent. */
    void finish() {
        token = "";
        paused = false;
        stateAtCut = null;
        log.finish();
        Runnable restore = peers.end();
        if (restore != null) {
            Thread.ofVirtual().name("migration").start(() -> Tasks.run("migration", restore));
        }
    }

    @Override
    public List<ConsulServerLog> preflight() throws IOException {
        List<ConsulServerLog> voters = membership.check(token, settingsChecked);
        peers.check(token);
        return voters;
    }

    @Override
    public RaftResponse append(ConsulServerLog server, AppendEntries request) throws IOException {
        return raft.appendEntries(membership.locate(server), request, TIMEOUT);
    }

    @Override
    public RaftResponse install(ConsulServerLog server, InstallSnapshot request, State state) throws IOException {
        try (InputStream data = state.open()) {
            return raft.installSnapshot(membership.locate(server), request, data, TIMEOUT);
        } catch (IOException failure) {
            // No operator is waiting for the result of a periodic snapshot.
            LOG.atWarn()
                    .addKeyValue("server", server.name())
                    .addKeyValue("error", failure.getMessage())
                    .log("failed to send a snapshot to a Consul server");
            throw failure;
        }
    }

    @Override
    public void timeoutNow(ConsulServerLog server) throws IOException {
        raft.timeoutNow(membership.locate(server), TIMEOUT);
    }

    @Override
    public RaftStats stats(ConsulServerLog server) throws IOException {
        return consul.call(membership.locate(server), StatusMethods.RAFT_STATS, Nothing.INSTANCE);
    }

    @Override
    public List<ConsulServerLog> liveServers() throws IOException {
        return membership.liveServers();
    }

    @Override
    public ConsulView inspect(ConsulServerLog server) throws IOException {
        return membership.inspect(server);
    }

    @Override
    public long stateIndex() {
        return cluster.stateIndex();
    }

    @Override
    public Set<String> voters(ConsulServerLog server) throws IOException {
        return membership.voters(membership.locate(server), token);
    }

    @Override
    public LogEffects log() {
        return log;
    }

    @Override
    public long copy(ConsulServerLog server, long minIndex) throws IOException {
        try {
            copying.lockInterruptibly();
        } catch (InterruptedException abandoned) {
            throw Replies.interrupted();
        }
        try (Download download = snapshot(server)) {
            if (download.index() >= minIndex) {
                cluster.restore(term, download.archive());
                copyCheck.require();
                membership.requireVaultFiles(token);
            }
            return download.index();
        } catch (IOException failure) {
            throw copyCheck.explain(failure, () -> snapshot(server));
        } finally {
            copying.unlock();
        }
    }

    private Download snapshot(ConsulServerLog server) throws IOException {
        return paused
                ? consul.snapshot(membership.locate(server), token)
                : consul.snapshotWhileLeading(membership.locate(server), token);
    }

    @Override
    public Optional<SavedState> saveFinalState(ConsulServerLog server, long cut) throws IOException {
        Path directory = context.settings().dataDirectory();
        if (directory == null) {
            throw new IOException("a dev agent has no data directory");
        }
        try (Download download = consul.snapshot(membership.locate(server), token)) {
            if (download.index() != cut) {
                return Optional.empty();
            }
            Path file = FinalSnapshot.save(directory, cut, download.archive());
            return Optional.of(new SavedState(context.settings().nodeName(), file.toString()));
        }
    }

    @Override
    public Optional<String> compareFinalState(SavedState saved) throws IOException {
        StateSnapshot state = stateAtCut;
        if (state == null) {
            throw new IOException("the takeover has ended");
        }
        return FinalSnapshot.difference(Path.of(saved.path()), state, record().index());
    }

    @Override
    public State export() throws IOException {
        return cluster.export();
    }

    @Override
    public void redirectPeers() throws IOException {
        peers.publish(token);
    }

    @Override
    public void hold() throws IOException {
        paused = true;
        cluster.hold(term);
        peers.confirm();
    }

    @Override
    public void release() throws IOException {
        cluster.release(term);
        paused = false;
    }

    @Override
    public void commit(MigrationRecord record) throws IOException {
        if (record.phase().equals(MigrationRecord.SEALING)) {
            stateAtCut = context.consensus().snapshot();
        }
        cluster.commit(term, record);
    }

    void close() {
        raft.close();
        finish();
    }

    private final class LogSources implements ClusterLogEffects.Sources {
        @Override
        public long term(ConsulServerLog server) throws IOException {
            return raft.appendEntries(membership.locate(server), AppendEntries.readTerm(), TERM_TIMEOUT)
                    .term();
        }

        @Override
        public Set<String> voters(ConsulServerLog server) throws IOException {
            return ClusterEffects.this.voters(server);
        }

        @Override
        public void requireRoom() throws IOException {
            copyCheck.requireRoom();
        }

        @Override
        public Download download(ConsulServerLog server) throws IOException {
            return snapshot(server);
        }
    }
}
