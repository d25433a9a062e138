package dev.praetor.migration.plan;

import dev.praetor.migration.plan.ModelLog.Entry;
import dev.praetor.migration.plan.ModelLog.Position;
import dev.praetor.migration.plan.ModelLog.Snapshot;
import dev.praetor.migration.raft.RaftResponse;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A Consul server's elections and replication, as in hashicorp/raft 1.7. A leader replicates to every server and
 * promotes those that have caught up, like autopilot. It has no lease, so an isolated one keeps appending.
 */
final class ModelServer {

    private static final int TIMEOUT = 1_000;

    private enum Role {
        FOLLOWER,
        CANDIDATE,
        LEADER,
        DOWN
    }

    private record Ballot(String candidate, long term, Position last, boolean preVote, boolean transfer) {}

    final String id;
    final ModelLog log;

    /** Called whenever this server, as the leader, would replicate to a standby. */
    Consumer<ModelServer> nonVoter = _ -> {};

    private final Network network;
    private final Writes writes;
    private final List<ModelServer> all;
    private final boolean preVote;
    private final Map<String, Long> sent = new HashMap<>();
    private final Map<String, Long> matched = new HashMap<>();
    private final Map<String, Long> awaitedUntil = new HashMap<>();
    private Role role = Role.FOLLOWER;
    private long term = 1;
    private long votedIn;
    private String leader = "";
    private long deadline;
    private long firstIndexOfTerm;
    private int campaigns;
    private int ticks;
    private int stops;
    private boolean transferring;

    ModelServer(String id, ModelLog log, boolean preVote, List<ModelServer> all, Network network, Writes writes) {
        this.id = id;
        this.log = log;
        this.preVote = preVote;
        this.all = all;
        this.network = network;
        this.writes = writes;
        resetTimer();
        network.after(network.latency(), this::tick);
    }

    boolean isUp() {
        return role != Role.DOWN;
    }

    boolean isLeader() {
        return role == Role.LEADER;
    }

    long term() {
        return term;
    }

    void crash(long duration) {
        if (isUp()) {
            stop();
            int crash = stops;
            network.after(duration, () -> {
                if (stops == crash) {
                    start();
                }
            });
        }
    }

    /** Stays down until {@link #start}. */
    void stop() {
        role = Role.DOWN;
        stops++;
    }

    void start() {
        log.reload();
        follow(term);
        resetTimer();
    }

    /** Restarts with {@code peers.json}. */
    void recover(List<String> voters) {
        stop();
        log.recover(voters);
        start();
    }

    /** Restarts with an empty data directory. */
    void wipe(List<String> bootstrapVoters) {
        stop();
        log.wipe(bootstrapVoters);
        term = 1;
        votedIn = 0;
        start();
    }

    void write() {
        if (isLeader()) {
            propose(writes.begin(), List.of());
        }
    }

    RaftResponse append(String sender, long senderTerm, Position previous, List<Entry> entries, long commitIndex) {
        long lastLog = log.last().index();
        if (senderTerm < term) {
            return new RaftResponse(term, false, lastLog);
        }
        if (senderTerm > term || !transferring) {
            follow(senderTerm);
        }
        leader = sender;
        boolean success = log.append(previous, entries);
        if (success) {
            log.commit(commitIndex, _ -> {});
            resetTimer();
        }
        return new RaftResponse(term, success, lastLog);
    }

    RaftResponse install(String sender, long senderTerm, Snapshot snapshot) {
        if (senderTerm < term) {
            return new RaftResponse(term, false, 0);
        }
        observe(senderTerm);
        leader = sender;
        log.install(snapshot);
        resetTimer();
        return new RaftResponse(term, true, 0);
    }

    /** Carries no term, so that even a leader or a sealed server obeys it. */
    void timeoutNow() {
        campaign(false, true);
    }

    @Override
    public String toString() {
        return id + " " + role + " in term " + term + " at " + log.last() + " with voters " + log.voters();
    }

    private void tick() {
        network.after(200 + network.latency(), this::tick);
        if (isUp() && ++ticks % 200 == 0) {
            log.takeSnapshot();
        }
        if (isLeader()) {
            peers().forEach(this::heartbeat);
            replicate();
            promote();
        } else if (isUp() && network.now() >= deadline) {
            leader = "";
            if (role == Role.CANDIDATE || log.voters().contains(id)) {
                campaign(preVote, false);
            }
        }
    }

    private void campaign(boolean trial, boolean transfer) {
        role = Role.CANDIDATE;
        leader = "";
        transferring = transfer;
        resetTimer();
        int campaign = ++campaigns;
        Ballot ballot = new Ballot(id, term + 1, log.last(), trial, transfer);
        if (!trial) {
            votedIn = ++term;
        }
        List<String> voters = log.voters();
        Set<String> votes = new HashSet<>();
        Consumer<String> count = voter -> {
            if (role == Role.CANDIDATE
                    && campaign == campaigns
                    && votes.add(voter)
                    && votes.size() > voters.size() / 2) {
                if (trial) {
                    campaign(false, false);
                } else {
                    lead();
                }
            }
        };
        for (ModelServer peer : peers()) {
            if (voters.contains(peer.id)) {
                exchange(peer, () -> peer.vote(ballot), response -> {
                    if (response.term() > ballot.term()) {
                        observe(response.term());
                    } else if (response.success()) {
                        count.accept(peer.id);
                    }
                });
            }
        }
        if (voters.contains(id)) {
            count.accept(id);
        }
    }

    private RaftResponse vote(Ballot ballot) {
        boolean loyal = !leader.isEmpty() && !leader.equals(ballot.candidate()) && !ballot.transfer();
        if (!log.voters().contains(ballot.candidate()) || loyal || ballot.term() < term) {
            return new RaftResponse(term, false, 0);
        }
        boolean granted = !log.last().isAfter(ballot.last());
        if (!ballot.preVote()) {
            observe(ballot.term());
            granted &= votedIn < term;
            if (granted) {
                votedIn = term;
                resetTimer();
            }
        }
        return new RaftResponse(term, granted, 0);
    }

    private void lead() {
        role = Role.LEADER;
        leader = id;
        transferring = false;
        sent.clear();
        awaitedUntil.clear();
        matched.clear();
        firstIndexOfTerm = log.last().index() + 1;
        propose(null, List.of());
    }

    private void promote() {
        for (ModelServer peer : peers()) {
            if (log.hasStableVoters()
                    && log.applied() >= firstIndexOfTerm
                    && !log.voters().contains(peer.id)
                    && matched.getOrDefault(peer.id, 0L) >= log.applied()) {
                propose(
                        null,
                        Stream.concat(log.voters().stream(), Stream.of(peer.id)).toList());
            }
        }
    }

    private void propose(Writes.@Nullable Write write, List<String> voters) {
        Entry entry = new Entry(log.last().index() + 1, term, write, voters);
        Writes.check(log.append(log.last(), List.of(entry)), "Consul's leader cannot append");
        match(id, entry.index());
        replicate();
    }

    private void heartbeat(ModelServer peer) {
        long leading = term;
        exchange(peer, () -> peer.append(id, leading, new Position(0, 0), List.of(), 0), _ -> {});
    }

    private void replicate() {
        peers().forEach(this::replicateTo);
        nonVoter.accept(this);
    }

    private void replicateTo(ModelServer peer) {
        if (awaitedUntil.getOrDefault(peer.id, 0L) > network.now()) {
            return;
        }
        awaitedUntil.put(peer.id, network.now() + TIMEOUT / 2);
        long leading = term;
        long from = sent.getOrDefault(peer.id, firstIndexOfTerm - 1);
        long commitIndex = log.applied();
        Position previous = log.at(from);
        List<Entry> entries = log.after(from);
        Snapshot snapshot = log.newestOnDisk();
        long end = previous == null || entries == null
                ? snapshot.index()
                : log.last().index();
        exchange(
                peer,
                () -> previous == null || entries == null
                        ? peer.install(id, leading, snapshot)
                        : peer.append(id, leading, previous, entries, commitIndex),
                response -> {
                    observe(response.term());
                    if (isLeader() && term == leading) {
                        awaitedUntil.remove(peer.id);
                        sent.put(peer.id, response.success() ? end : Math.min(from - 1, response.lastLog()));
                        if (response.success()) {
                            match(peer.id, end);
                        } else {
                            replicateTo(peer);
                        }
                    }
                });
    }

    private void match(String server, long index) {
        matched.merge(server, index, Math::max);
        long[] indexes = log.voters().stream()
                .mapToLong(voter -> matched.getOrDefault(voter, 0L))
                .sorted()
                .toArray();
        long quorumIndex = indexes[(indexes.length - 1) / 2];
        if (quorumIndex >= firstIndexOfTerm) {
            log.commit(quorumIndex, entry -> {
                if (entry.term() == term) {
                    writes.acknowledgeByConsul(Objects.requireNonNull(entry.write()), log.state(), entry.index());
                }
            });
        }
    }

    private void exchange(ModelServer peer, Supplier<RaftResponse> request, Consumer<RaftResponse> handler) {
        network.send(id, peer.id, () -> {
            if (peer.isUp()) {
                RaftResponse response = request.get();
                network.send(peer.id, id, () -> {
                    if (isUp()) {
                        handler.accept(response);
                    }
                });
            }
        });
    }

    private List<ModelServer> peers() {
        return all.stream().filter(server -> !server.id.equals(id)).toList();
    }

    private void observe(long otherTerm) {
        if (otherTerm > term) {
            follow(otherTerm);
        }
    }

    private void follow(long newTerm) {
        role = Role.FOLLOWER;
        term = newTerm;
        leader = "";
        transferring = false;
    }

    private void resetTimer() {
        deadline = network.now() + TIMEOUT + network.random.nextInt(TIMEOUT);
    }
}
