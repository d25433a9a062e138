package dev.praetor.migration.plan;

import com.alipay.sofa.jraft.core.State;
import dev.praetor.base.reply.Outcome;
import dev.praetor.migration.plan.ModelLog.Entry;
import dev.praetor.migration.plan.ModelLog.Position;
import dev.praetor.migration.raft.AppendEntries;
import dev.praetor.migration.raft.ConsulLog;
import dev.praetor.migration.raft.InstallSnapshot;
import dev.praetor.migration.raft.RaftResponse;
import dev.praetor.migration.raft.RaftServer;
import dev.praetor.model.migration.ConsulLogEntry;
import dev.praetor.model.migration.ConsulServerLog;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.operator.RaftStats;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs the production state machine for one of Praetor's terms, and performs its calls on the simulation. */
final class ModelLeader implements Effects, LogEffects {

    private interface Change {
        void run() throws IOException;
    }

    private record Export(long index, BigInteger state, String losses, String agentsWithoutGossip) implements State {
        Export(long index, BigInteger state) {
            this(index, state, "", "");
        }

        @Override
        public long size() {
            return state.toByteArray().length;
        }

        @Override
        public InputStream open() {
            return new ByteArrayInputStream(state.toByteArray());
        }
    }

    final Migration migration;
    private final Simulation world;
    private final Network network;
    private final String id;
    private @Nullable Export stateWhenDeposed;
    private long stopsAt = Long.MAX_VALUE;
    private long frozenUntil;
    private long wakesAt;
    private boolean holding;
    private boolean silence;
    private long duration;
    private BigInteger stateAtCut = BigInteger.ZERO;
    private BigInteger savedState = BigInteger.ZERO;

    ModelLeader(Simulation world, String id) {
        this.world = world;
        this.network = world.network;
        this.id = id;
        this.migration = new Migration(new RaftServer(id, id), world.record, network.now());
        dispatch();
    }

    boolean leads() {
        return stateWhenDeposed == null;
    }

    boolean holds() {
        return holding || !migration.admitsWrites();
    }

    void depose(long frozenFor, long thenRunsFor) {
        stateWhenDeposed = new Export(world.index, world.state);
        frozenUntil = network.now() + frozenFor;
        stopsAt = frozenUntil + thenRunsFor;
    }

    void submit(MoveRequest move) {
        migration.submit(move, network.now());
        dispatch();
    }

    Optional<String> resolve(boolean keepPraetor) {
        Optional<String> refusal = migration.resolve(keepPraetor, network.now());
        dispatch();
        return refusal;
    }

    private void dispatch() {
        migration.takeCalls().forEach(this::perform);
        long next = migration.nextTimer();
        if (next != Long.MAX_VALUE && (next < wakesAt || wakesAt <= network.now())) {
            wakesAt = next;
            input(next - network.now(), () -> migration.advance(network.now()));
        }
    }

    private <R> void perform(Call<R> call) {
        network.after(network.latency(), () -> {
            silence = false;
            duration = 0;
            Outcome<R> outcome = call.perform(this);
            if (outcome instanceof Outcome.Failure<R>(RuntimeException bug)) {
                throw bug;
            }
            if (!silence) {
                input(duration + network.latency(), () -> migration.complete(call, outcome, network.now()));
            }
        });
    }

    private void input(long delay, Runnable input) {
        network.after(delay, () -> {
            if (network.now() < frozenUntil) {
                input(frozenUntil - network.now(), input);
            } else if (network.now() < stopsAt) {
                input.run();
                dispatch();
            }
        });
    }

    @Override
    public List<ConsulServerLog> preflight() throws IOException {
        ModelServer leader = world.consul.stream()
                .filter(ModelServer::isLeader)
                .findFirst()
                .orElseThrow(() -> new IOException("no leader"));
        return leader.log.voters().stream()
                .map(voter -> new ConsulServerLog(voter, voter, voter, 0, 0))
                .toList();
    }

    @Override
    public RaftResponse append(ConsulServerLog server, AppendEntries request) throws IOException {
        List<String> voters = ids(request.voters());
        if (voters.contains(id)
                && (world.defect == Defect.NO_SEAL
                        || (world.defect == Defect.MINORITY_SEAL && !server.id().equals("c0")))) {
            return new RaftResponse(request.term(), true, request.prevLogIndex());
        }
        List<Entry> entries = voters.isEmpty()
                ? List.of()
                : List.of(new Entry(request.prevLogIndex() + 1, request.entryTerm(), null, voters));
        boolean heartbeat = request.term() > 0 && request.prevLogTerm() == 0;
        RaftResponse response = send(
                heartbeat ? Fault.NONE : world.step(),
                server,
                target -> target.append(
                        id,
                        request.term(),
                        new Position(request.prevLogIndex(), request.prevLogTerm()),
                        entries,
                        request.commitIndex()));
        return ignoresLogs() ? new RaftResponse(response.term(), response.success(), server.lastIndex()) : response;
    }

    @Override
    public RaftResponse install(ConsulServerLog server, InstallSnapshot request, State state) throws IOException {
        ModelLog.Snapshot snapshot = new ModelLog.Snapshot(
                request.lastLogIndex(),
                request.lastLogTerm(),
                ids(request.voters()),
                new BigInteger(state.open().readAllBytes()));
        world.installs++;
        duration = server.id().equals("c2") ? world.slowInstallMillis : 0;
        return send(world.step(), server, target -> target.install(id, request.term(), snapshot));
    }

    @Override
    public void timeoutNow(ConsulServerLog server) throws IOException {
        send(world.step(), server, target -> {
            target.timeoutNow();
            return true;
        });
    }

    @Override
    public RaftStats stats(ConsulServerLog server) throws IOException {
        return send(
                world.step(),
                server,
                target ->
                        ignoresLogs() ? new RaftStats("", server.lastTerm(), server.lastIndex()) : target.log.stats());
    }

    @Override
    public List<ConsulServerLog> liveServers() {
        return world.consul.stream()
                .filter(ModelServer::isUp)
                .map(server -> new ConsulServerLog(server.id, server.id, server.id, 0, 0))
                .toList();
    }

    @Override
    public ConsulView inspect(ConsulServerLog server) throws IOException {
        return send(
                world.step(),
                server,
                target -> world.defect == Defect.NO_INSPECTION
                        ? new ConsulView(target.id, target.log.stats(), List.of(id), false)
                        : new ConsulView(target.id, target.log.stats(), target.log.voters(), target.isLeader()));
    }

    @Override
    public long stateIndex() {
        return export().index();
    }

    @Override
    public Set<String> voters(ConsulServerLog server) throws IOException {
        return send(world.step(), server, target -> Set.copyOf(target.log.voters()));
    }

    @Override
    public LogEffects log() {
        return this;
    }

    @Override
    public void follow(ConsulLog log, List<ConsulServerLog> voters) throws IOException {
        if (!world.replica.supported) {
            throw new IOException("a server is too old");
        }
        if (leads()) {
            world.feed.follow(log);
        }
    }

    @Override
    public void startReplica(long index) throws IOException {
        change(() -> world.replica.index = index);
    }

    @Override
    public void replay(List<ConsulLogEntry> entries) throws IOException {
        change(() -> world.replica.replay(entries, migration.status().step().equals("tail")));
    }

    @Override
    public LogEffects.Snapshot snapshot(ConsulServerLog server) throws IOException {
        Export snapshot = download(server);
        return new LogEffects.Snapshot() {
            @Override
            public long index() {
                return snapshot.index();
            }

            @Override
            public Optional<String> difference() {
                return snapshot.state().equals(world.state) || world.defect == Defect.UNCOMMITTED_ENTRIES
                        ? Optional.empty()
                        : Optional.of("a write differs");
            }
        };
    }

    @Override
    public void awaitStandbys() {
        // The model has one replicated state.
    }

    @Override
    public long checkReplica() {
        return world.replica.index;
    }

    private Export download(ConsulServerLog server) throws IOException {
        try {
            Export snapshot = send(world.step(), server, target -> {
                target.log.takeSnapshot();
                return new Export(target.log.stateIndex(), target.log.state());
            });
            duration = world.copyMillis;
            return snapshot;
        } finally {
            // Outside the pause, only the connection's own timeout would end a silent transfer.
            silence &= holding;
        }
    }

    @Override
    public long copy(ConsulServerLog server, long minIndex) throws IOException {
        Export snapshot = download(server);
        if (holding && network.random.nextInt(4) == 0) {
            // Consul applies committed entries in the background.
            return world.defect == Defect.COPY_BEFORE_CUT ? minIndex : minIndex - 1;
        }
        if (snapshot.index() >= minIndex) {
            change(() -> world.restore(snapshot.index(), snapshot.state()));
        }
        return snapshot.index();
    }

    @Override
    public Optional<SavedState> saveFinalState(ConsulServerLog server, long cut) throws IOException {
        Export snapshot = download(server);
        if (world.diskFull) {
            throw new IOException("No space left on device");
        }
        savedState = snapshot.state();
        return snapshot.index() == cut ? Optional.of(new SavedState(id, "final.snap")) : Optional.empty();
    }

    @Override
    public Optional<String> compareFinalState(SavedState saved) {
        duration = world.copyMillis;
        return savedState.equals(stateAtCut) ? Optional.empty() : Optional.of("a write differs");
    }

    @Override
    public State export() {
        return stateWhenDeposed == null
                ? new Export(world.index, world.state, world.losses, world.agentsWithoutGossip)
                : stateWhenDeposed;
    }

    @Override
    public void hold() throws IOException {
        change(() -> holding = world.defect != Defect.NO_HOLD);
        duration = world.holdMillis;
    }

    @Override
    public void redirectPeers() {
        // The model has no peers.
    }

    @Override
    public void release() throws IOException {
        change(() -> holding = false);
    }

    @Override
    public void commit(MigrationRecord record) throws IOException {
        if (world.defect != Defect.UNSEALING_NOT_COMMITTED || !record.phase().equals(MigrationRecord.UNSEALING)) {
            change(() -> {
                holding &= record.phase().equals(world.record.phase());
                world.commit(record);
                if (record.phase().equals(MigrationRecord.SEALING)) {
                    stateAtCut = world.state;
                }
            });
        }
    }

    private void change(Change change) throws IOException {
        Fault fault = world.step();
        if (!leads() || fault == Fault.REQUEST_LOST) {
            throw new IOException("not committed");
        }
        change.run();
        if (fault == Fault.RESPONSE_LOST || fault == Fault.REQUEST_DELAYED) {
            throw new IOException("outcome unknown");
        }
    }

    private <R> R send(Fault fault, ConsulServerLog server, Function<ModelServer, R> request) throws IOException {
        ModelServer target = world.consul.stream()
                .filter(each -> each.id.equals(server.id()))
                .findFirst()
                .orElseThrow();
        if (fault == Fault.REQUEST_DELAYED) {
            network.after(world.faultDuration(), () -> {
                if (target.isUp()) {
                    R _ = request.apply(target);
                }
            });
            throw new IOException("connection reset");
        }
        silence = fault == Fault.REQUEST_LOST || !network.connects(Simulation.PRAETOR, target.id);
        boolean diedBeforeSending = network.now() >= stopsAt && network.random.nextBoolean();
        if (silence || diedBeforeSending || !target.isUp()) {
            throw new IOException("unreachable");
        }
        R response = request.apply(target);
        if (fault == Fault.RESPONSE_LOST) {
            throw new IOException("connection reset");
        }
        return response;
    }

    private boolean ignoresLogs() {
        return world.defect == Defect.RECOVERY_IGNORES_LOGS
                && world.record.phase().equals(MigrationRecord.SEALING);
    }

    private static List<String> ids(List<RaftServer> servers) {
        return servers.stream().map(RaftServer::id).toList();
    }
}
