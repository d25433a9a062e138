package dev.praetor.bench.scenario;

import dev.praetor.bench.load.Bulk;
import dev.praetor.bench.load.Pause;
import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.report.Outcome;
import dev.praetor.bench.subject.Servers;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/**
 * Measures the write pause of a takeover from Consul, and of the way back.
 *
 * @param megabytes the approximate size of the uncompressed snapshot
 */
public record MigrationPause(int megabytes) {
    private static final List<Integer> DEFAULT_SIZES = List.of(1, 100, 500);
    private static final Pattern NAME = Pattern.compile("migration/([1-9]\\d{0,2})mb");

    /** The way back copies the whole state during the pause, which takes minutes above this size. */
    private static final int MAX_MEGABYTES_BACK = 100;

    /** The snapshot bytes for each node of {@link ProductionData}. */
    private static final int BYTES_PER_NODE = 75_000;

    private static final String API = "/v1/praetor/migration";
    private static final Duration TIMEOUT = Duration.ofMinutes(30);
    private static final Pattern PAUSE = Pattern.compile("\"PauseMs\":\\s*(\\d+)");
    private static final Pattern METHOD = Pattern.compile("\"Method\":\\s*\"(\\w+)\"");

    /** Returns the sizes that are named, as in {@code migration/30mb}, and the default ones for {@code migration}. */
    public static List<MigrationPause> selected(Set<String> scenarios) {
        Set<Integer> sizes = new TreeSet<>(scenarios.contains("migration") ? DEFAULT_SIZES : List.of());
        for (String scenario : scenarios) {
            Matcher name = NAME.matcher(scenario);
            if (name.matches()) {
                sizes.add(Integer.parseInt(name.group(1)));
            }
        }
        return sizes.stream().map(MigrationPause::new).toList();
    }

    public String name() {
        return "migration/" + megabytes + "mb";
    }

    /**
     * Runs a takeover and, for small states, the way back, with {@code count} servers of each product.
     *
     * @throws IOException if a migration fails or loses a write
     */
    public Outcome measure(String praetor, String consul, int count) throws IOException, InterruptedException {
        // The default timing, because the servers share this machine's cores while they load the state.
        List<String> hcl = List.of("performance { raft_multiplier = 5 }");
        try (Servers old = Servers.start(consul, new Servers.Settings(count, 1, true, true, hcl))) {
            ProductionData data = new ProductionData(Math.ceilDiv(megabytes * 1_000_000, BYTES_PER_NODE));
            Bulk.send(old.address(), data.transactions(), data::transaction);
            List<Measurement> results = new ArrayList<>();
            results.add(new Measurement(name() + ": uncompressed snapshot", "MB", snapshotBytes(old.address()) / 1e6));
            try (Servers standbys = old.startStandbys(praetor, heapMegabytes())) {
                awaitCount(old.address(), "/v1/operator/raft/configuration", "\"standby-", count);
                awaitCount(standbys.address(), API, "\"standby\"", 1);
                results.addAll(migrate("run", standbys.address(), old.clients().getFirst()));
                if (megabytes <= MAX_MEGABYTES_BACK) {
                    awaitCount(standbys.address(), API, "\"Following\":true", count);
                    results.addAll(
                            migrate("back", standbys.address(), old.clients().getFirst()));
                }
            }
            return new Outcome(results, true);
        }
    }

    /** The state takes about twice the snapshot's size, and the quota is half of the heap. */
    private int heapMegabytes() {
        return 1_024 + 6 * megabytes;
    }

    private List<Measurement> migrate(String direction, InetSocketAddress server, InetSocketAddress agent)
            throws IOException, InterruptedException {
        AtomicBoolean finished = new AtomicBoolean();
        FutureTask<Long> longestGap = new FutureTask<>(() -> write(agent, "bench/" + direction + "/", finished));
        Thread.ofVirtual().start(longestGap);
        try (SimpleClient client = new SimpleClient(server, TIMEOUT)) {
            String status = client.call(
                            Requests.put(API + "/" + direction, "{\"MaxPause\": \"2m\", \"SettingsChecked\": true}"))
                    .body();
            if (status.contains("deadline reached")) {
                // A follower stops waiting for the leader after a minute, but the migration continues.
                awaitCount(server, API, "\"Step\":\"\"", 1);
                status = client.mustCall(Requests.get(API)).body();
            }
            finished.set(true);
            Matcher pause = PAUSE.matcher(status);
            String phase = direction.equals("run") ? "active" : "standby";
            if (!pause.find() || !status.contains("\"Phase\":\"" + phase + "\"")) {
                throw new IOException("migrate " + direction + " failed: " + status);
            }
            Matcher method = METHOD.matcher(status);
            String prefix = name() + ": " + direction + (method.find() ? " by " + method.group(1) : "");
            System.err.println(status.strip());
            return List.of(
                    new Measurement(prefix + ", reported pause", "ms", Long.parseLong(pause.group(1))),
                    new Measurement(
                            prefix + ", longest gap between writes",
                            "ms",
                            longestGap.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS) / 1e6));
        } catch (ExecutionException | TimeoutException failure) {
            throw new IOException("the writer failed: " + failure, failure);
        } finally {
            longestGap.cancel(true);
        }
    }

    /** Writes until a write succeeds after the migration, and returns the longest gap in nanoseconds. */
    private static long write(InetSocketAddress agent, String prefix, AtomicBoolean finished) throws IOException {
        try (SimpleClient client = new SimpleClient(agent, TIMEOUT)) {
            long previous = System.nanoTime();
            long longest = 0;
            int acknowledged = 0;
            for (boolean done = false; !done; ) {
                boolean last = finished.get();
                if (client.call(Requests.put("/v1/kv/" + prefix + acknowledged, "x"))
                                .status()
                        == 200) {
                    long now = System.nanoTime();
                    longest = Math.max(longest, now - previous);
                    previous = now;
                    acknowledged++;
                    done = last;
                }
                Pause.ofMillis(20);
            }
            int stored = occurrences(
                    client.mustCall(Requests.get("/v1/kv/" + prefix + "?keys&consistent"))
                            .body(),
                    prefix);
            if (stored != acknowledged) {
                throw new IOException(stored + " of " + acknowledged + " acknowledged writes are stored");
            }
            return longest;
        }
    }

    private static long snapshotBytes(InetSocketAddress server) throws IOException {
        try (SimpleClient client = new SimpleClient(server, TIMEOUT);
                InputStream archive =
                        new GZIPInputStream(new ByteArrayInputStream(client.download(Requests.get("/v1/snapshot"))))) {
            return archive.transferTo(OutputStream.nullOutputStream());
        }
    }

    private static void awaitCount(InetSocketAddress server, String path, String text, int count) throws IOException {
        long started = System.nanoTime();
        try (SimpleClient client = new SimpleClient(server, TIMEOUT)) {
            while (occurrences(client.call(Requests.get(path)).body(), text) < count) {
                if (System.nanoTime() - started > TIMEOUT.toNanos()) {
                    throw new IOException(path + " did not list " + text + " " + count + " times within 30 minutes");
                }
                Pause.ofMillis(250);
            }
        }
    }

    private static int occurrences(String body, String text) {
        return body.split(Pattern.quote(text), -1).length - 1;
    }
}
