package dev.praetor.agent.cluster;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.time.Timers;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.UserEvent;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.gossip.cluster.RaftClusters;
import dev.praetor.model.operator.RaftCluster;
import dev.praetor.model.recovery.ClusterIds;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs an error, repeatedly, while servers of different Raft clusters share the LAN pool. Thread-safe. */
final class SplitClusterAlarm implements PoolListener {

    static final Duration INTERVAL = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger("agent");
    private static final String FIX = "choose the cluster to keep; stop all servers of the other clusters, remove"
            + " bootstrap from their configuration, run praetor operator raft repair -yes on their data directories, and"
            + " start them again (see docs/operate/failures/split-cluster.md#servers-belong-to-different-raft-clusters)";
    private static final String FIX_AFTER_RECOVERY = "the cluster was recovered from lost quorum; stop the servers that"
            + " the recovery gave up (see docs/operate/failures/split-cluster.md#when-a-lost-server-returns)";

    private final Supplier<List<Member>> members;
    private final Timers timers;
    private final BiConsumer<String, String> report;

    @GuardedBy("this")
    private List<RaftCluster> conflicting = List.of();

    @GuardedBy("this")
    private int reportedClusters;

    @GuardedBy("this")
    private Timers.@Nullable Timeout repeat;

    /** Creates an alarm that passes the server names, grouped by cluster, and the fix to {@code report}. */
    SplitClusterAlarm(Supplier<List<Member>> members, Timers timers, BiConsumer<String, String> report) {
        this.members = members;
        this.timers = timers;
        this.report = report;
    }

    /** Creates an alarm that reports to the log and to the gauge {@code raft.clusters}. */
    static SplitClusterAlarm of(Supplier<List<Member>> members, Timers timers, Metrics metrics) {
        SplitClusterAlarm alarm = new SplitClusterAlarm(
                members,
                timers,
                (clusters, fix) -> LOG.atError()
                        .addKeyValue("clusters", clusters)
                        .addKeyValue("fix", fix)
                        .log("servers of different Raft clusters share this gossip pool; each cluster has its own"
                                + " leader and data"));
        metrics.collector(() -> alarm.measure(metrics));
        alarm.check();
        return alarm;
    }

    /** The gauge appears with the first conflict, so a healthy agent has only Consul's metrics. */
    private void measure(Metrics metrics) {
        int count = clusters();
        if (count > 0) {
            metrics.gauge("raft.clusters").set(count);
        }
    }

    /** The number of clusters: 0 if there never was a conflict, 1 once it is resolved. */
    synchronized int clusters() {
        return reportedClusters;
    }

    @Override
    public synchronized void member(MemberEvent event) {
        if (!conflicting.isEmpty() || event.member().tag("role").equals(Pools.SERVER_ROLE)) {
            check();
        }
    }

    private synchronized void check() {
        List<RaftCluster> found = RaftClusters.conflicting(members.get());
        if (found.equals(conflicting)) {
            return;
        }
        conflicting = found;
        if (found.isEmpty() && reportedClusters > 1) {
            reportedClusters = 1;
            LOG.info("all live servers belong to one Raft cluster again");
        }
        if (followsRecovery(found)) {
            // Servers of an earlier generation rejoin or exit within moments. One that cannot reach a recovered
            // server does neither, and may still have a leader.
            raiseLater();
        } else {
            raise();
        }
    }

    /** Returns whether one cluster is a later generation of all the others. */
    private static boolean followsRecovery(List<RaftCluster> clusters) {
        return clusters.stream()
                .anyMatch(latest -> clusters.stream()
                        .allMatch(other -> other.equals(latest) || ClusterIds.supersedes(latest.id(), other.id())));
    }

    private synchronized void raise() {
        if (conflicting.isEmpty()) {
            return;
        }
        reportedClusters = conflicting.size();
        report.accept(
                conflicting.stream()
                        .map(cluster -> cluster.servers().toString())
                        .collect(Collectors.joining(" ")),
                followsRecovery(conflicting) ? FIX_AFTER_RECOVERY : FIX);
        raiseLater();
    }

    private synchronized void raiseLater() {
        if (repeat != null) {
            repeat.cancel();
        }
        repeat = timers.schedule(INTERVAL, this::raise);
    }

    @Override
    public void event(UserEvent event) {}
}
