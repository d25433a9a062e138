package dev.praetor.bench.scenario;

import dev.praetor.bench.load.LoadBalancer;
import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.subject.Servers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

/**
 * The events of an endurance run. A follower stays down until the leader has compacted the entries that it needs, and
 * then installs a snapshot. A backup follows.
 */
record Maintenance(Servers cluster, LoadBalancer balancer, MetricsPoller metrics) {

    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(5);

    /** Returns the configuration for up to ten Raft snapshots in a run. */
    static List<String> configuration(Duration time, int writesPerSecond) {
        long threshold = time.toSeconds() * writesPerSecond / 10;
        return List.of(
                "raft_snapshot_threshold = " + threshold,
                "raft_trailing_logs = " + threshold / 2,
                "raft_snapshot_interval = \"" + time.toMillis() / 20 + "ms\"");
    }

    /**
     * Causes the events and returns their durations.
     *
     * @throws IOException if an event fails or does not occur within five minutes
     */
    List<Measurement> run(String name) throws IOException, InterruptedException {
        InetSocketAddress follower = cluster.killFollower(balancer::disable);
        // Praetor keeps the entries since the previous snapshot.
        awaitSnapshotAfter(awaitSnapshotAfter(leaderStat("last_log_index")));

        long restarted = System.nanoTime();
        cluster.restartKilled();
        await(
                "the follower to catch up",
                () -> leaderStat("commit_index") - SteadyLoad.raftStat(follower, "applied_index") < 100);
        double catchUpSeconds = (System.nanoTime() - restarted) / 1e9;
        await("the follower to report an installed snapshot", () -> metrics.hasInstalledSnapshot(follower));
        balancer.enable(follower);

        long started = System.nanoTime();
        try (SimpleClient client = SimpleClient.discarding(cluster.address(), STEP_TIMEOUT)) {
            client.mustCall(Requests.get("/v1/snapshot"));
        }
        return List.of(
                new Measurement(name + ": follower restart and snapshot install", "s", catchUpSeconds),
                new Measurement(name + ": backup", "s", (System.nanoTime() - started) / 1e9));
    }

    private long awaitSnapshotAfter(long index) throws IOException {
        await("a Raft snapshot after index " + index, () -> leaderStat("last_snapshot_index") > index);
        return leaderStat("last_snapshot_index");
    }

    private long leaderStat(String name) throws IOException {
        return SteadyLoad.raftStat(cluster.address(), name);
    }

    private interface Condition {
        boolean holds() throws IOException;
    }

    private static void await(String event, Condition condition) throws IOException {
        System.err.println("  waiting for " + event);
        long started = System.nanoTime();
        while (!condition.holds()) {
            if (System.nanoTime() - started > STEP_TIMEOUT.toNanos()) {
                throw new IOException("timed out waiting for " + event);
            }
            Pause.ofMillis(2000);
        }
    }
}
