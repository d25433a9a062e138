package dev.praetor.migration.plan;

import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.MigrationStatus;
import dev.praetor.model.migration.TakeoverCheck;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A datacenter under writes. Consul's servers are modeled individually. Praetor's cluster is one replicated state with a
 * succession of leaders, since its own consensus has other tests.
 */
final class Simulation {

    static final String PRAETOR = "praetor";
    static final MoveRequest RUN = new MoveRequest(false, 4_000, false, false);
    static final MoveRequest BACK = new MoveRequest(true, 4_000, false, false);

    private static final int LONGEST_FAULT = 12_000;

    final Network network;
    final List<ModelServer> consul = new ArrayList<>();
    final Defect defect;
    final Writes writes = new Writes();
    final ModelFeed feed;
    final ModelReplica replica = new ModelReplica(this);
    MigrationRecord record = MigrationRecord.INITIAL;
    BigInteger state = BigInteger.ZERO;

    /** The part of the state that Consul's release lacks. */
    String losses = "";

    String agentsWithoutGossip = "";

    long index;
    int installs;

    /** How long it takes to transfer a snapshot from Consul. */
    long copyMillis;

    /** How long the server c2 takes to install a snapshot. */
    long slowInstallMillis;

    boolean diskFull;

    /** How long a hold waits for the writes in flight. */
    long holdMillis;

    private Supplier<Fault> faults = () -> Fault.NONE;
    private ModelLeader leader;
    private ModelServer lastConsulLeader;

    Simulation(long seed, int servers, Defect defect) {
        this.network = new Network(seed);
        this.defect = defect;
        List<String> ids = IntStream.range(0, servers).mapToObj(n -> "c" + n).toList();
        boolean wal = network.random.nextBoolean();
        boolean preVote = network.random.nextInt(4) > 0;
        ids.forEach(id -> consul.add(new ModelServer(id, new ModelLog(ids, wal), preVote, consul, network, writes)));
        feed = new ModelFeed(network);
        consul.forEach(server -> server.nonVoter = feed::replicate);
        lastConsulLeader = consul.getFirst();
        leader = new ModelLeader(this, "p0");
        write();
        awaitConvergence();
    }

    Migration migration() {
        return leader.migration;
    }

    void submit(MoveRequest move) {
        leader.submit(move);
    }

    /** Runs a move until it finishes or its leader loses the term. */
    MigrationStatus attempt(MoveRequest move) {
        network.runUntil(60_000, () -> leader.leads());
        ModelLeader current = leader;
        current.submit(move);
        network.runUntil(60_000, () -> !current.leads() || !current.migration.isBusy());
        return current.migration.result();
    }

    /** Repeats a move until it succeeds, like an operator. */
    void complete(MoveRequest move) {
        String target = move.back() ? MigrationRecord.STANDBY : MigrationRecord.ACTIVE;
        for (int attempt = 0; !attempt(move).phase().equals(target); attempt++) {
            Writes.check(attempt < 60, "the migration is stuck: " + migration().status() + consul);
            run(2_000);
        }
    }

    /** Runs {@code migrate resolve} once, and returns its error. */
    String resolve(boolean keepPraetor) {
        network.runUntil(60_000, () -> leader.leads());
        ModelLeader current = leader;
        return current.resolve(keepPraetor).orElseGet(() -> {
            network.runUntil(60_000, () -> !current.leads() || !current.migration.isBusy());
            return current.leads() ? current.migration.status().error() : "the leader changed";
        });
    }

    /** Stops Praetor until {@link #startPraetor}. */
    void stopPraetor() {
        leader.depose(0, 0);
    }

    void startPraetor() {
        leader = new ModelLeader(this, "p0");
    }

    void run(long duration) {
        network.runUntil(duration, () -> false);
    }

    /** Stops the faults, and checks that the datacenter recovers by itself and can still move both ways. */
    void verifyRecovery() {
        inject(() -> Fault.NONE);
        await("the phase does not settle", () -> leader.leads() && !migration().isBusy() && !leader.holds());
        awaitWrite();
        complete(RUN);
        awaitWrite();
        complete(BACK);
        awaitConvergence();
    }

    /** Waits until every Consul server has a new write and all earlier ones. */
    void awaitConvergence() {
        awaitWrite();
        BigInteger expected = writes.acknowledged();
        await(
                "a Consul server does not catch up",
                () -> consul.stream().allMatch(server -> Writes.contains(server.log.state(), expected)));
    }

    void awaitWrite() {
        int first = writes.begin().id();
        await("no cluster accepts writes", () -> writes.acknowledged().bitLength() > first);
    }

    void await(String violation, BooleanSupplier condition) {
        boolean met = network.runUntil(120_000, condition);
        Writes.check(met, violation + ": " + migration().status() + consul);
    }

    /** Chooses a fault for each of the leader's operations. */
    void inject(Supplier<Fault> source) {
        faults = source;
    }

    Fault step() {
        Fault fault = faults.get();
        if (fault != Fault.NONE) {
            strike(fault);
        }
        return fault;
    }

    void strike(Fault fault) {
        long duration = faultDuration();
        ModelServer victim = network.pick(consul);
        switch (fault) {
            case PRAETOR_CRASH -> replaceLeader(0, 0);
            case PRAETOR_DEPOSED -> replaceLeader(0, duration);
            case PRAETOR_FROZEN -> replaceLeader(duration, faultDuration());
            case CONSUL_LEADER_CRASH -> lastConsulLeader.crash(duration);
            case CONSUL_CRASH -> victim.crash(duration);
            case CONSUL_OUTAGE -> consul.forEach(server -> server.crash(faultDuration()));
            case CONSUL_ISOLATED -> {
                consul.forEach(server -> network.cut(victim.id, server.id, duration));
                network.cut(PRAETOR, victim.id, faultDuration());
            }
            case CLUSTERS_PARTITIONED -> consul.forEach(server -> network.cut(PRAETOR, server.id, duration));
            case MAJORITY_UNREACHABLE ->
                consul.forEach(server -> network.cut(PRAETOR, server.id, server.equals(victim) ? 0 : duration));
            case STRAY_TIMEOUT_NOW -> {
                if (victim.isUp()) {
                    victim.timeoutNow();
                }
            }
            case LOG_DISRUPTED -> feed.disrupt(duration);
            case UNTRANSLATED_ENTRY -> {
                replica.untranslated.add(writes.begin().id() + 1);
                lastConsulLeader.write();
            }
            case NONE, REQUEST_LOST, RESPONSE_LOST, REQUEST_DELAYED -> {}
        }
    }

    long faultDuration() {
        return network.random.nextInt(network.pick(List.of(200, 3_000, LONGEST_FAULT)));
    }

    void commit(MigrationRecord next) {
        Writes.check(next.term() >= record.term(), "the recorded term went backward");
        Writes.check(
                writes.isSplit() || defect != Defect.NONE || !next.phase().equals(MigrationRecord.CONFLICT),
                "a false alarm: " + consul);
        Writes.check(
                defect != Defect.NONE
                        || writes.isSplit()
                        || replica.hasMistranslated
                        || next.check() == null
                        || !next.check().result().equals(TakeoverCheck.DIFFERENT),
                "the final check raised a false alarm");
        record = next;
        index++;
        writes.praetorActive(next.phase().equals(MigrationRecord.ACTIVE));
    }

    void restore(long snapshotIndex, BigInteger snapshot) {
        state = snapshot;
        replica.index = 0;
        replica.copies++;
        index = Math.max(index, snapshotIndex) + 1;
    }

    void replaceLeader(long frozenFor, long thenRunsFor) {
        if (leader.leads()) {
            leader.depose(frozenFor, thenRunsFor);
            network.after(faultDuration(), () -> leader = new ModelLeader(this, "p" + network.random.nextInt(3)));
        }
    }

    /** Writes to every server that would accept it. Consul's clients bypass Praetor's hold. */
    private void write() {
        boolean moving = leader.leads()
                && migration().isBusy()
                && migration().status().error().isEmpty();
        network.after(1 + network.random.nextInt(moving ? 60 : 400), this::write);
        for (ModelServer server : consul) {
            lastConsulLeader = server.isLeader() ? server : lastConsulLeader;
            server.write();
        }
        if (leader.leads() && !leader.holds() && record.phase().equals(MigrationRecord.ACTIVE)) {
            Writes.Write write = writes.begin();
            state = state.setBit(write.id());
            writes.acknowledge(write, state, ++index);
        }
    }
}
