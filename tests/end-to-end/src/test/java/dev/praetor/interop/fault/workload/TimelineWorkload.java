package dev.praetor.interop.fault.workload;

import dev.praetor.interop.fault.check.Timeline;
import dev.praetor.interop.fault.check.Timeline.Change;
import dev.praetor.interop.fault.check.Timeline.Claim;
import dev.praetor.interop.fault.check.Timeline.Observed;
import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.HttpResponse;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Checks history, past reads, rollbacks, key TTLs, blocking queries and event streams under faults. It needs several
 * servers, because a server whose disk was full copies the lost history from its peers. Owned by the fault thread.
 */
public final class TimelineWorkload implements AutoCloseable {

    private static final Duration PAUSE = Duration.ofMillis(40);
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final int MAX_REPORTED = 10;

    private final Cluster cluster;
    private final Queue<Claim> claims = new ConcurrentLinkedQueue<>();
    private final Tally tally = new Tally();
    private final ClientThreads writers = new ClientThreads();
    private final ClientThreads readers = new ClientThreads();
    private final List<Client> clients = new ArrayList<>();
    private final List<PairWatcher> watchers = new ArrayList<>();
    private final List<HistoryFollower> followers = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private volatile boolean clocksAreRight = true;

    private TimelineWorkload(Cluster cluster) {
        this.cluster = cluster;
    }

    public static TimelineWorkload start(Cluster cluster, SplittableRandom random) {
        TimelineWorkload workload = new TimelineWorkload(cluster);
        workload.startClients(random);
        return workload;
    }

    private void startClients(SplittableRandom random) {
        for (int number = 0; number < 3; number++) {
            run(writers, new TimelineClient(number, cluster, random.split(), this::add, () -> clocksAreRight));
        }
        for (boolean variant : List.of(false, true)) {
            watchers.add(run(readers, new PairWatcher(variant, cluster, random.split(), this::add)));
            followers.add(run(readers, new HistoryFollower(variant, cluster, random.split())));
        }
    }

    private <C extends Client> C run(ClientThreads threads, C client) {
        clients.add(client);
        threads.start(client, PAUSE);
        return client;
    }

    private void add(Claim claim) {
        tally.count(
                claim instanceof Observed read
                        ? read.source()
                        : claim.getClass().getSimpleName());
        claims.add(claim);
    }

    /** Stops checking key TTLs, whose deadlines are wall-clock times. */
    public void distrustClocks() {
        clocksAreRight = false;
    }

    /** Stops the clients and returns the first violations. The cluster must be healed first. */
    public List<String> evaluate() {
        writers.stop();
        eventually(
                "KEYS DO NOT EXPIRE",
                () -> !clocksAreRight
                        || keys(first(), TimelineClient.EXPIRING, "consistent").isEmpty());
        eventually("A WATCHER MISSED THE LAST WRITE", () -> {
            Map<String, String> pair = keys(first(), TimelineClient.PAIR, "consistent");
            return watchers.stream().allMatch(watcher -> watcher.latest().equals(pair));
        });
        eventually("A STREAM DIFFERS FROM THE HISTORY", () -> {
            List<Change> history = history(first());
            return followers.stream().allMatch(follower -> follower.changes().equals(history));
        });
        readers.stop();
        for (ServerProcess server : cluster.servers()) {
            eventually(
                    "KEYS DIFFER ON " + server.name(),
                    () -> keys(server, "", "stale").equals(keys(first(), "", "consistent")));
            eventually(
                    "HISTORY DIFFERS ON " + server.name(), () -> history(server).equals(history(first())));
        }
        eventually(
                "THE HISTORY DOES NOT ADD UP TO THE FINAL STATE",
                () -> Timeline.check(
                                history(first()),
                                List.of(new Observed(
                                        "final read",
                                        TimelineClient.ROOT,
                                        Long.MAX_VALUE,
                                        keys(first(), TimelineClient.ROOT, "consistent"))))
                        .isEmpty());
        violations.addAll(writers.failures());
        violations.addAll(readers.failures());
        violations.addAll(Timeline.check(followers.getFirst().changes(), claims));
        if (tally.of("Acknowledged") == 0) {
            violations.add("NO WRITE WAS ACKNOWLEDGED");
        }
        System.err.println("checked against the history: " + tally);
        return violations.stream().limit(MAX_REPORTED).toList();
    }

    private ServerProcess first() {
        return cluster.servers().getFirst();
    }

    private void eventually(String violation, Callable<Boolean> condition) {
        try {
            Awaitility.await()
                    .atMost(LIMIT)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(500))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(condition);
        } catch (ConditionTimeoutException timeout) {
            violations.add(violation);
        }
    }

    private Map<String, String> keys(ServerProcess server, String prefix, String mode) throws IOException {
        return TimelineJson.values(TimelineJson.parse(
                read(server, "/v1/kv/" + prefix + "?recurse&" + mode).body()));
    }

    private List<Change> history(ServerProcess server) throws IOException {
        List<Change> changes = new ArrayList<>();
        String after = "";
        while (after != null) {
            HttpResponse page = read(server, HistoryFollower.PATH + "&stale&limit=5000" + after);
            changes.addAll(TimelineJson.changes(page.body()));
            String next = page.headers().get("x-praetor-next");
            after = next == null ? null : "&after=" + URLEncoder.encode(next, StandardCharsets.UTF_8);
        }
        changes.sort(TimelineJson.ORDER);
        return changes;
    }

    private HttpResponse read(ServerProcess server, String path) throws IOException {
        try (HttpConnection connection = cluster.connect(server, LIMIT)) {
            HttpResponse response = connection.get(path);
            if (!response.ok() && response.status() != 404) {
                throw new IOException(path + ": " + response);
            }
            return response;
        }
    }

    @Override
    public void close() {
        writers.stop();
        readers.stop();
        clients.forEach(Client::close);
    }
}
