package dev.praetor.server.recovery;

import dev.praetor.base.time.Timers;
import dev.praetor.consensus.QuorumRecovery;
import dev.praetor.consensus.SerialLoop;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.UserEvent;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.gossip.cluster.RaftClusters;
import dev.praetor.model.recovery.ClusterIds;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.ServerStatus;
import dev.praetor.server.members.ServerMember;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether the cluster was recovered, and then takes a {@link GenerationStep}. It checks at
 * startup, before the server takes part in an election, so that lost servers that return together do not elect a
 * leader. It checks again after a long pause, and when gossip or a Raft handshake names a later generation.
 *
 * <p>Rejoining and retiring are permanent, so they need a status from a recovered server's RPC port. If only gossip
 * reports a recovery, a returning server stays isolated until that is confirmed or disproved. Any member can forge a
 * tag, so a server that has since had a leader ignores such reports.
 *
 * <p>Thread-safe. Checks run one at a time on a virtual thread.
 */
final class GenerationWatch implements PoolListener {
    private static final Logger LOG = LoggerFactory.getLogger("agent.server");

    /** A server appears in gossip shortly before its RPC port opens, so the first retries are quick. */
    private static final Duration QUICK_RETRY = Duration.ofMillis(100);

    private static final int QUICK_RETRIES = 100;
    private static final Duration SLOW_RETRY = Duration.ofSeconds(2);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    /** How long to wait for the first {@code retry_join} attempt. Raft cannot find its peers before that anyway. */
    private static final Duration MAX_JOIN_WAIT = Duration.ofSeconds(30);

    private static final int MAX_LOGGED_WITNESSES = 10;

    private final String self;
    private final QuorumRecovery raft;
    private final StatusClient servers;
    private final PeerAddresses addresses;
    private final Witnesses witnesses;
    private final Timers timers;
    private final SerialLoop loop = new SerialLoop(Thread::startVirtualThread, this::check);
    private final AtomicBoolean checkAllPeers = new AtomicBoolean();
    private final AtomicInteger retries = new AtomicInteger();
    private final AtomicBoolean retryScheduled = new AtomicBoolean();
    private final Set<String> disproved = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /**
     * Whether this server may have missed a recovery: it has had no leader since it last suspended elections for a
     * check. Only such a server acts on gossip reports.
     */
    private volatile boolean returning = true;

    // Confined to the loop.
    private boolean afterStart = true;
    private boolean isolated;

    GenerationWatch(
            String self,
            QuorumRecovery raft,
            StatusClient servers,
            PeerAddresses addresses,
            Witnesses witnesses,
            Timers timers) {
        this.self = self;
        this.raft = raft;
        this.servers = servers;
        this.addresses = addresses;
        this.witnesses = witnesses;
        this.timers = timers;
    }

    void start() {
        raft.onSuspicion(this::checkPeers);
        checkPeers();
    }

    void close() {
        closed = true;
    }

    private void checkPeers() {
        checkAllPeers.set(true);
        loop.wake();
    }

    @Override
    public void member(MemberEvent event) {
        Member member = event.member();
        if (returning && isCredible(member) && Witnesses.testifies(member, witnesses.advertisedCluster())) {
            raft.suspendElections();
            retries.set(0);
            checkPeers();
        } else if (member.tag("role").equals(Pools.SERVER_ROLE)) {
            retries.set(0);
            loop.wake();
        }
    }

    @Override
    public void event(UserEvent event) {}

    private boolean isCredible(Member member) {
        String cluster = member.tag(RaftClusters.TAG);
        return !cluster.isEmpty() && !disproved.contains(cluster) && !raft.isDisputed(cluster);
    }

    private void check() {
        if (closed) {
            return;
        }
        boolean guarded = checkAllPeers.getAndSet(false) || isolated;
        try {
            RaftPosition position = raft.position();
            returning =
                    guarded || (returning && (afterStart || position.leader().isEmpty()));
            storeAddresses(position);
            List<Member> reports = returning ? reports(position.cluster()) : List.of();
            if (!reports.isEmpty()) {
                guarded = true;
                raft.suspendElections();
            }
            query(position, guarded, reports);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            // Resume even after an exception, because a bug here must not leave the cluster without elections.
            if (guarded && !isolated && !checkAllPeers.get()) {
                raft.resume();
            }
        }
    }

    /** Without a leader, gossip may not have found the other servers yet, so no address is dropped. */
    private void storeAddresses(RaftPosition position) {
        Set<String> ids = servers.knownServers();
        ids.addAll(witnesses.servers(position.cluster()));
        if (afterStart || position.leader().isEmpty()) {
            ids.addAll(addresses.storedIds());
        }
        addresses.store(ids);
    }

    private List<Member> reports(String cluster) {
        return witnesses.ofLaterGeneration(cluster).stream()
                .filter(this::isCredible)
                .toList();
    }

    /**
     * @param guarded whether Raft waits for the result, in which case all current and former peers are queried
     * @param reports the members that gossip a later generation
     */
    private void query(RaftPosition position, boolean guarded, List<Member> reports) throws InterruptedException {
        long started = System.nanoTime();
        String cluster = position.cluster();
        Set<String> suspects = suspects(cluster);
        Set<String> peers = new TreeSet<>();
        if (guarded && !cluster.isEmpty()) {
            peers.addAll(position.peers());
            peers.addAll(addresses.storedIds());
            peers.remove(self);
        }
        boolean searching = !peers.isEmpty() && reports.isEmpty();
        BooleanSupplier contacted = searching ? witnesses.contact(afterStart) : () -> true;
        afterStart &= !guarded;
        Set<String> ids = new TreeSet<>(suspects);
        ids.addAll(peers);
        StatusSurvey survey = survey(ids, cluster);
        if (closed || !follow(survey)) {
            return;
        }
        Set<String> silent = new TreeSet<>(peers);
        survey.statuses().forEach(status -> suspects.remove(status.id()));
        survey.statuses().forEach(status -> silent.remove(status.id()));
        boolean allResponded = silent.isEmpty();
        boolean rejoined = !raft.position().cluster().equals(cluster);
        if (searching && !rejoined) {
            await(() -> allResponded || contacted.getAsBoolean(), started, RecoveryCoordinator.SURVEY_TIMEOUT);
            await(() -> !witnesses.isJoining(), started, MAX_JOIN_WAIT);
            if (!reports(cluster).isEmpty()) {
                checkPeers();
            }
        }
        if (allResponded && !rejoined) {
            // Only a peer could have led a recovery, and all peers still have this generation. So the reports are
            // forged, or refer to a recovered cluster that the operator has abandoned.
            reports.forEach(member -> disproved.add(member.tag(RaftClusters.TAG)));
        }
        setIsolated(
                allResponded || rejoined
                        ? List.of()
                        : reports.stream().filter(this::isCredible).toList());
        if (returning || !suspects.isEmpty()) {
            retryLater();
        }
    }

    /** Waits for a condition. Returns early if another check is due, during which elections stay suspended. */
    private void await(BooleanSupplier condition, long startedNanos, Duration limit) throws InterruptedException {
        while (!condition.getAsBoolean()
                && !closed
                && !checkAllPeers.get()
                && System.nanoTime() - startedNanos < limit.toNanos()) {
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private void setIsolated(List<Member> reports) {
        boolean wasIsolated = isolated;
        isolated = !reports.isEmpty();
        if (isolated && !wasIsolated) {
            raft.isolate();
            LOG.atError()
                    .addKeyValue(
                            "reported_by",
                            reports.stream()
                                    .map(Member::name)
                                    .sorted()
                                    .limit(MAX_LOGGED_WITNESSES)
                                    .collect(Collectors.joining(",")))
                    .log("gossip reports that the cluster was recovered from lost quorum, but no recovered server"
                            + " responds; this server will not vote or accept writes (see"
                            + " docs/operate/failures/split-cluster.md#when-a-lost-server-returns)");
        } else if (wasIsolated && !isolated) {
            LOG.info("this server takes part in Raft again");
        }
    }

    /** Tries twice, because a pooled connection may have been closed while this process was paused. */
    private StatusSurvey survey(Set<String> ids, String cluster) throws InterruptedException {
        Predicate<ServerStatus> decisive = status -> GenerationStep.decisionOf(status.raft()) != null
                && ClusterIds.supersedes(status.raft().cluster(), cluster);
        long started = System.nanoTime();
        StatusSurvey first = servers.survey(ids, RecoveryCoordinator.SURVEY_TIMEOUT, decisive);
        Duration remaining = RecoveryCoordinator.SURVEY_TIMEOUT.minusNanos(System.nanoTime() - started);
        boolean conclusive = first.reports().size() == ids.size()
                || first.statuses().stream()
                        .anyMatch(status -> ClusterIds.supersedes(status.raft().cluster(), cluster));
        if (conclusive || remaining.compareTo(QUICK_RETRY.multipliedBy(10)) < 0) {
            return first;
        }
        Thread.sleep(QUICK_RETRY);
        return servers.survey(ids, remaining, decisive);
    }

    /** Returns the live servers that gossip another generation. */
    private Set<String> suspects(String cluster) {
        Set<String> ids = new TreeSet<>();
        for (ServerMember server : servers.alive()) {
            String tag = server.member().tag(RaftClusters.TAG);
            if (ClusterIds.supersedes(tag, cluster) || ClusterIds.supersedes(cluster, tag)) {
                ids.add(server.id());
            }
        }
        return ids;
    }

    /** Acts on the latest generation in the survey. Returns false if this server retired. */
    private boolean follow(StatusSurvey survey) {
        // This server may have led a recovery in the meantime, so its position is read again.
        GenerationStep step =
                GenerationStep.of(self, raft.position(), survey.statuses()).orElse(null);
        if (step == null) {
            return true;
        }
        try {
            switch (step) {
                case GenerationStep.AdoptDecision adopt ->
                    raft.adopt(adopt.decision()).whenDone(_ -> {});
                case GenerationStep.AdoptPeers adopt -> raft.adopt(adopt.peers());
                case GenerationStep.Dispute dispute -> raft.dispute(dispute.cluster());
                case GenerationStep.Retire retire -> retire(retire.cluster());
            }
        } catch (IllegalStateException diverged) {
            LOG.atError().addKeyValue("error", diverged.getMessage()).log("cannot rejoin the recovered cluster");
            retire(step.cluster());
        }
        return !closed;
    }

    /** A dispute outlasts the leader, so that an election does not end it. */
    private void retire(String later) {
        if (!raft.isDisputed(later)) {
            closed = true;
            raft.retire(later);
        }
    }

    private void retryLater() {
        if (retryScheduled.compareAndSet(false, true)) {
            timers.schedule(retries.incrementAndGet() <= QUICK_RETRIES ? QUICK_RETRY : SLOW_RETRY, () -> {
                retryScheduled.set(false);
                loop.wake();
            });
        }
    }
}
