package dev.praetor.bench.scenario;

import dev.praetor.bench.load.DnsQueries;
import dev.praetor.bench.load.OpenLoop;
import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.subject.DefaultCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends each client agent ten requests a second of each everyday kind, at a fixed rate and without retries: reads, stale
 * reads, check-and-set writes, renewals of a session with a TTL of 10 s, and DNS queries. Each agent also holds a watch.
 */
final class EverydayLoad implements AutoCloseable {

    /** A request that takes longer fails. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private static final int RATE_PER_KIND = 10;
    private static final String KEY = "/v1/kv/bench/key";
    private static final byte[] DNS_QUERY = DnsQueries.addresses("web.service.consul");

    private interface Kind {
        void send() throws IOException;
    }

    /** @param firstError the message of the first failure, or an empty string */
    record Result(int failedRequests, int failedWatches, long slowestNanos, String firstError) {

        Result max(Result other) {
            return new Result(
                    Math.max(failedRequests, other.failedRequests),
                    Math.max(failedWatches, other.failedWatches),
                    Math.max(slowestNanos, other.slowestNanos),
                    firstError.isEmpty() ? other.firstError : firstError);
        }
    }

    private final DefaultCluster cluster;
    private final String token;
    private final AtomicInteger failures = new AtomicInteger();
    private volatile String firstError = "";
    private final WatchDelay watches;
    private final OpenLoop loop;

    /** Creates the load's data, and returns a token with only the permissions that the load needs. */
    static String prepare(DefaultCluster cluster) throws IOException {
        cluster.call(0, Requests.put(KEY, "value"));
        cluster.call(0, Requests.put("/v1/catalog/register", """
            {"Node": "far", "Address": "127.0.0.9", "Service": {"Service": "web"}}\
            """));
        String secret = UUID.randomUUID().toString();
        if (cluster.hasAcls()) {
            cluster.call(0, Requests.put("/v1/acl/policy", """
                {"Name": "bench", "Rules":
                 "key_prefix \\"bench/\\" { policy = \\"write\\" } session_prefix \\"client-\\" { policy = \\"write\\" }"}\
                """));
            cluster.call(0, Requests.put("/v1/acl/token", """
                {"SecretID": "%s", "Policies": [{"Name": "bench"}]}\
                """.formatted(secret)));
        }
        return secret;
    }

    /**
     * Starts the load.
     *
     * @param survivor a server that will not fail, through which the watched key is written
     */
    EverydayLoad(DefaultCluster cluster, String token, int survivor) throws IOException {
        this.cluster = cluster;
        this.token = token;
        List<Kind> kinds = new ArrayList<>();
        for (int agent : cluster.clients()) {
            String created = call(agent, Requests.put("/v1/session/create", "{\"TTL\": \"10s\"}"));
            String session = created.replaceAll("(?s).*\"([\\w-]{36})\".*", "$1");
            kinds.add(() -> call(agent, Requests.get(KEY)));
            kinds.add(() -> call(agent, Requests.get(KEY + "?stale")));
            kinds.add(() -> createKey(agent));
            kinds.add(() -> call(agent, Requests.put("/v1/session/renew/" + session, "")));
            kinds.add(() -> DnsQueries.resolve(cluster.dns(agent), DNS_QUERY, TIMEOUT));
        }
        watches = new WatchDelay(
                cluster.http(survivor),
                cluster.clients().stream().map(cluster::http).toList(),
                token);
        int rate = RATE_PER_KIND * kinds.size();
        loop = new OpenLoop(
                rate, rate * (int) TIMEOUT.toSeconds(), Duration.ZERO, n -> send(kinds.get((int) (n % kinds.size()))));
    }

    private void send(Kind kind) {
        try {
            kind.send();
        } catch (IOException failure) {
            if (failures.incrementAndGet() == 1) {
                firstError = failure.toString();
            }
        }
    }

    /** The write would return false if it were applied twice. */
    private void createKey(int agent) throws IOException {
        if (!call(agent, Requests.put("/v1/kv/bench/once/" + UUID.randomUUID() + "?cas=0", "x"))
                .contains("true")) {
            throw new IOException("the only writer of a new key was told that it exists");
        }
    }

    private String call(int agent, byte[] request) throws IOException {
        try (SimpleClient client = new SimpleClient(cluster.http(agent), TIMEOUT)) {
            return client.mustCall(Requests.withToken(request, token)).body();
        }
    }

    /** Stops the load, and waits for the requests in flight. */
    Result finish() throws IOException {
        long slowest = loop.finish().percentileNanos(1);
        long delay = watches.finish();
        return new Result(failures.get(), watches.failures(), Math.max(slowest, delay), firstError);
    }

    @Override
    public void close() {
        loop.close();
        watches.close();
    }
}
