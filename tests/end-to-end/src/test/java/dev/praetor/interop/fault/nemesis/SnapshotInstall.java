package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/** Keeps a follower down until it needs a snapshot, kills it while it catches up, and then kills the leader. */
record SnapshotInstall() implements Nemesis {

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Pattern SNAPSHOT_INDEX = Pattern.compile("\"last_snapshot_index\":\\s*\"(\\d+)\"");

    @Override
    public String name() {
        return "snapshot install";
    }

    @Override
    public boolean appliesTo(Layout layout) {
        return layout.servers() >= 3;
    }

    @Override
    public Effect inject(Cluster cluster, FaultContext context) throws IOException {
        ServerProcess follower = Victim.FOLLOWER.of(cluster, context.random()).getFirst();
        context.print(follower.name() + " misses two snapshots");
        follower.kill();
        int logged = follower.log().length();
        // A snapshot removes the log entries up to the previous snapshot.
        long index = -1;
        for (int seen = 0; seen < 3; seen++) {
            index = awaitSnapshotAfter(cluster, index);
        }
        follower.start();
        try (HttpConnection connection = cluster.connect(follower)) {
            Awaitility.await()
                    .atMost(LIMIT)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> connection.get("/v1/status/leader").ok());
        }
        context.sleep(Duration.ZERO, Duration.ofSeconds(1));
        follower.kill();
        follower.start();
        Effect killed = new Kill(Victim.LEADER).inject(cluster, context);
        cluster.awaitWritable(LIMIT);
        return killed.and(Effect.await(
                () -> follower.log().substring(logged).contains("Installed remote snapshot"),
                follower.name() + " installed a leader's snapshot"));
    }

    private static long awaitSnapshotAfter(Cluster cluster, long previous) {
        return Awaitility.await()
                .atMost(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> leaderSnapshotIndex(cluster), index -> index > previous);
    }

    /** Returns -1 if no leader responds. */
    private static long leaderSnapshotIndex(Cluster cluster) {
        return cluster.leader()
                .map(leader -> {
                    try (HttpConnection connection = cluster.connect(leader)) {
                        Matcher index = SNAPSHOT_INDEX.matcher(
                                connection.get("/v1/agent/self").body());
                        return index.find() ? Long.parseLong(index.group(1)) : -1L;
                    } catch (IOException timeout) {
                        return -1L;
                    }
                })
                .orElse(-1L);
    }
}
