package dev.praetor.server.autopilot;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.model.operator.AutopilotSetConfigRequest;
import dev.praetor.model.operator.RaftCluster;
import dev.praetor.model.operator.SystemMetadataRequest;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.leader.LeaderWrites;
import dev.praetor.server.leader.SafeSteps;
import dev.praetor.server.leader.ServerMark;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.operator.AutopilotTable;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.StateReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the Raft peers (semantics.md 14.5). Every server polls the health of all others every 2 s. The leader then
 * promotes and demotes servers as {@link VoterPolicy} decides, and removes dead servers every 10 s.
 *
 * <p>State is owned by the leader's executor, which runs one task at a time.
 */
public final class Autopilot implements LeaderTask, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.autopilot");

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final Duration RECONCILE_INTERVAL = Duration.ofSeconds(10);

    private final String datacenter;
    private final String self;
    private final Consensus consensus;
    private final ServerDirectory directory;
    private final StatsPoller poller;
    private final FailedServers failedServers;
    private final AutopilotConfig initialConfig;
    private final LeaderWrites writes;
    private final SafeSteps steps;
    private final Clock clock;
    private final Timers timers;
    private final Executor executor;
    private volatile AutopilotOverview overview = AutopilotOverview.NONE;
    private final List<Consumer<AutopilotOverview>> listeners = new CopyOnWriteArrayList<>();
    private volatile boolean closed;
    private Timers.@Nullable Timeout reconcileTimer;
    private boolean leading;
    private boolean paused;
    private boolean changingVoters;
    /**
     * This server's log position when the poll started. Others are compared against it, because the log may have
     * advanced since they responded.
     */
    private @Nullable ServerStats statsAtPollStart;

    private long term;

    /** Handles servers that gossip reports as failed. */
    @FunctionalInterface
    public interface FailedServers {

        /** Marks a failed member as left in all pools. */
        void remove(String name);
    }

    /**
     * Creates an idle instance; {@link #startPolling} starts it.
     *
     * @param datacenter the local datacenter
     * @param self this server's node ID
     * @param initialConfig the configuration that the first leader writes
     * @param executor the leader's executor, which runs one task at a time
     */
    public Autopilot(
            String datacenter,
            String self,
            Consensus consensus,
            ServerDirectory directory,
            StatsSource source,
            SafeSteps steps,
            FailedServers failedServers,
            AutopilotConfig initialConfig,
            Clock clock,
            Timers timers,
            Executor executor) {
        this.datacenter = datacenter;
        this.self = self;
        this.consensus = consensus;
        this.directory = directory;
        this.poller = new StatsPoller(source, executor, new PollRound());
        this.failedServers = failedServers;
        this.initialConfig = initialConfig;
        this.writes = new LeaderWrites(consensus);
        this.steps = steps;
        this.clock = clock;
        this.timers = timers;
        this.executor = executor;
    }

    /** Starts polling the servers until closed. Thread-safe. */
    public void startPolling() {
        executor.execute(this::poll);
    }

    /** Returns the server's current node metadata from the catalog, which may be newer than the last poll. */
    public Map<String, String> meta(KnownServer server) {
        return directory.meta(server.name());
    }

    /**
     * Returns server health from a poll that starts after this call. Takes at most one second, or two if a poll is
     * already running, and much less if every server responds or is known to be down. Thread-safe.
     */
    public Reply<AutopilotOverview> pollNow() {
        PendingReply<AutopilotOverview> reply = new PendingReply<>();
        executor.execute(() -> poller.poll(() -> reply.succeed(overview)));
        return reply;
    }

    /** The Raft clusters in the LAN pool if there are several, otherwise {@code null}. Thread-safe. */
    public @Nullable List<RaftCluster> conflictingClusters() {
        List<RaftCluster> clusters = directory.conflictingClusters();
        return clusters.isEmpty() ? null : clusters;
    }

    /** Returns the result of the last poll. Thread-safe. */
    public AutopilotOverview overview() {
        return overview;
    }

    /** Registers a listener that runs on the leader's executor after each poll and must not block. Thread-safe. */
    public void onPoll(Consumer<AutopilotOverview> listener) {
        listeners.add(listener);
    }

    /** Returns whether the node ID is this server's. */
    public boolean isSelf(String id) {
        return id.equals(self);
    }

    /** Returns the effective configuration. Thread-safe. */
    public AutopilotConfig config() {
        AutopilotConfig stored = AutopilotTable.read(consensus.snapshot());
        return stored == null ? initialConfig : stored;
    }

    @Override
    public void close() {
        closed = true;
    }

    @Override
    public void start(long newTerm) {
        leading = true;
        term = newTerm;
        LOG.info("reconciliation now enabled");
        writeInitialConfig();
        assess();
        reconcileTimer = timers.schedule(RECONCILE_INTERVAL, () -> executor.execute(this::reconcile));
    }

    @Override
    public void restored(long sameTerm) {
        writeInitialConfig();
    }

    @Override
    public void setPaused(boolean paused) {
        this.paused = paused;
        if (leading) {
            writeInitialConfig();
        }
    }

    private void writeInitialConfig() {
        if (!paused && AutopilotTable.read(consensus.snapshot()) == null) {
            AutopilotSetConfigRequest request =
                    new AutopilotSetConfigRequest(datacenter, initialConfig, false, Responses.NO_TOKEN);
            writes.write(term, MessageType.AUTOPILOT, request, LOG, "failed to initialize config", _ -> {});
        }
    }

    @Override
    public void stop() {
        leading = false;
        LOG.info("reconciliation now disabled");
        if (reconcileTimer != null) {
            reconcileTimer.cancel();
        }
    }

    private void poll() {
        if (closed) {
            return;
        }
        timers.schedule(POLL_INTERVAL, () -> executor.execute(this::poll));
        poller.poll(() -> {});
    }

    /** The callbacks for each polling round. */
    private final class PollRound implements StatsPoller.Round {

        @Override
        public List<KnownServer> begin() {
            statsAtPollStart = ServerStats.of(consensus);
            return directory.servers("").stream()
                    .filter(server -> server.status() == MemberStatus.ALIVE
                            && !server.id().isEmpty()
                            && !server.id().equals(self))
                    .toList();
        }

        @Override
        public void end() {
            assess();
            if (leading) {
                adjustVoters();
                removeOutdatedMarks();
            }
        }
    }

    private void removeOutdatedMarks() {
        StateReader state = consensus.snapshot();
        for (ServerMark mark : ServerMark.values()) {
            mark.names(state).stream()
                    .filter(name -> isAlive(name) || !mark.appliesTo(state, name))
                    .forEach(name -> writeMark(mark.remove(name)));
        }
    }

    private boolean isAlive(String name) {
        return overview.servers().values().stream()
                .map(AutopilotOverview.Server::known)
                .anyMatch(server -> server.status() == MemberStatus.ALIVE && Names.same(server.name(), name));
    }

    private void markRemoval(KnownServer server) {
        StateReader state = consensus.snapshot();
        Node node = CatalogReads.nodeById(state, server.id());
        String name = node == null ? server.name() : node.node();
        ServerMark mark = server.status() == MemberStatus.LEFT ? ServerMark.LEFT : ServerMark.LOST;
        if (mark.appliesTo(state, name)) {
            writeMark(mark.add(name));
        }
    }

    private void writeMark(SystemMetadataRequest request) {
        if (!paused) {
            writes.write(term, MessageType.SYSTEM_METADATA, request, LOG, "failed to update a server mark", _ -> {});
        }
    }

    private void adjustVoters() {
        VoterPolicy.Change change = changingVoters ? null : VoterPolicy.next(overview, config(), now());
        if (change != null) {
            apply(change);
        }
    }

    private void assess() {
        if (closed) {
            return;
        }
        Leadership leadership = consensus.leadership();
        ServerStats local = ServerStats.of(consensus);
        poller.recordLocal(self, local);
        List<KnownServer> servers = directory.servers(config().redundancyZoneTag());
        List<Member> members = consensus.members();
        ServerStats newest = statsAtPollStart == null ? local : statsAtPollStart;
        HealthAssessment assessment = new HealthAssessment(
                config(),
                consensus.heartbeatInterval(),
                servers,
                members,
                leadership.leaderId(),
                newest,
                poller.stats(),
                poller.missingFeatures(),
                poller.unresponsive());
        AutopilotOverview current = assessment.evaluate(overview, now());
        overview = current;
        consensus.preferSuccessors(
                AutopilotDecisions.successors(current, self), AutopilotDecisions.impaired(current, self));
        listeners.forEach(listener -> Tasks.run("autopilot_listener", () -> listener.accept(current)));
        poller.retain(overview.servers().keySet());
    }

    private Instant now() {
        return Instant.ofEpochMilli(clock.wallMillis());
    }

    private void reconcile() {
        if (!leading) {
            return;
        }
        reconcileTimer = timers.schedule(RECONCILE_INTERVAL, () -> executor.execute(this::reconcile));
        assess();
        AutopilotDecisions.removals(overview, config(), self, now()).forEach(this::remove);
        adjustVoters();
    }

    private void remove(KnownServer server) {
        LOG.atInfo()
                .addKeyValue("id", server.id())
                .addKeyValue("name", server.name())
                .addKeyValue("address", server.address())
                .log("Attempting removal of failed server node");
        // Gossip stops reconnecting to a member that has left, so that must wait for the check too.
        Runnable markLeft = () -> {
            markRemoval(server);
            if (server.status() == MemberStatus.FAILED) {
                failedServers.remove(server.name());
            }
        };
        steps.remove(server.id(), markLeft, _ -> {});
    }

    private void apply(VoterPolicy.Change change) {
        KnownServer server = change.server();
        changingVoters = true;
        LOG.atInfo()
                .addKeyValue("id", server.id())
                .addKeyValue("address", server.address())
                .addKeyValue("name", server.name())
                .log(change.promote() ? "Promoting server" : "Demoting server");
        submit(change).whenDone(outcome -> executor.execute(() -> onChangeDone(change, outcome)));
    }

    private Reply<Void> submit(VoterPolicy.Change change) {
        KnownServer server = change.server();
        if (change.promote()) {
            return consensus.addMember(new Member(server.id(), server.address(), true));
        }
        // A leader leaves its own demotion to its successor.
        return isSelf(server.id()) ? steps.handOver() : steps.demote(server.id());
    }

    private void onChangeDone(VoterPolicy.Change change, Outcome<Void> outcome) {
        changingVoters = false;
        if (outcome instanceof Outcome.Failure<Void>(Throwable cause)) {
            LOG.atError()
                    .addKeyValue("id", change.server().id())
                    .addKeyValue("error", String.valueOf(cause.getMessage()))
                    .log(change.promote() ? "failed to promote server" : "failed to demote server");
            return;
        }
        if (leading) {
            assess();
            adjustVoters();
        }
    }
}
