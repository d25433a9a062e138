package dev.praetor.bench.scenario;

import dev.praetor.bench.load.DnsQueries;
import dev.praetor.bench.load.Https;
import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.report.Comparison;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** All scenarios, with their performance budgets. */
public final class Scenarios {

    private static final int CLIENTS = 64;

    /** A client that connects for every request uses more CPU than the agent does. */
    private static final int FEW_CLIENTS = 8;

    private static final Duration EARLY_WARM_UP = Duration.ofSeconds(7);

    private Scenarios() {}

    /**
     * Returns the single-agent scenarios in execution order.
     *
     * @param durable whether the agents write to disk, which has its own budget
     */
    public static List<Scenario> all(Load load, boolean durable) {
        return List.of(
                new ClosedLoop("kv-get", CLIENTS, load, 0.3, client -> kvGet(client, "")),
                new WithAcls(new ClosedLoop(
                        "acl-kv-get", CLIENTS, load, 0.3, client -> AclData.withOneToken(client, kvGet(client, "")))),
                new WithAudit(new ClosedLoop(
                        "audit-kv-get",
                        CLIENTS,
                        load,
                        Double.NaN,
                        client -> AclData.withOneToken(client, kvGet(client, "")))),
                new ClosedLoop("kv-put", CLIENTS, load, durable ? 0.5 : 0.3, client -> kvPut()),
                new WithoutHistory(new ClosedLoop("kv-put-no-history", CLIENTS, load, Double.NaN, client -> kvPut())),
                new BackupWrites("backup-put", 256_000),
                new HistoryReads("history-1m", 1_000_000, load),
                new ClosedLoop("kv-list-1000", CLIENTS, load, 0.2, client -> kvList(client)),
                new ClosedLoop("health-service-10", CLIENTS, load, 0.1, client -> health(client)),
                new WithAcls(new ClosedLoop(
                        "acl-health-service-10",
                        CLIENTS,
                        load,
                        0.3,
                        client -> AclData.withOneToken(client, health(client)))),
                new HttpsRequests("https-new", Https.Access.EVERYBODY, false, FEW_CLIENTS, load, 0.5),
                new HttpsRequests(
                        "https-new-certificates",
                        Https.Access.CLIENTS_WITH_CERTIFICATES,
                        false,
                        FEW_CLIENTS,
                        load,
                        0.5),
                new HttpsRequests("https-new-early", Https.Access.EVERYBODY, false, FEW_CLIENTS, early(load), 0.8),
                new HttpsRequests(
                        "https-new-certificates-early",
                        Https.Access.CLIENTS_WITH_CERTIFICATES,
                        false,
                        FEW_CLIENTS,
                        early(load),
                        1),
                new HttpsRequests("https-kept", Https.Access.EVERYBODY, true, CLIENTS, load, 0.25),
                new DnsLookups("dns-srv-3", CLIENTS, load, 0.25, Scenarios::dnsService),
                new DnsLookups("dns-a-3", CLIENTS, load, 0.25, Scenarios::dnsAddresses),
                new DnsLookups("dns-query-a-3", CLIENTS, load, 0.25, Scenarios::dnsPreparedQuery),
                new Dnsperf("dnsperf-srv-3", 3, CLIENTS, load, 0.25),
                new Watchers("key-watchers", load.watchers(), load.warmUpRounds(), 5, 0.25, 0.2, new KeySubject()),
                new Watchers(
                        "flap-100-instances", 500, load.warmUpRounds(), 10, 0.05, Double.NaN, new FlapSubject(100)),
                new Watchers("flap-100-instances-early", 500, 0, 5, 0.08, Double.NaN, new FlapSubject(100)),
                new EventStreams(new Watchers(
                        "events-1000-instances",
                        load.watchers(),
                        load.warmUpRounds(),
                        10,
                        0.02,
                        Double.NaN,
                        new FlapSubject(1000))),
                // A change is cheap, so JIT warm-up takes many rounds.
                new Streams("streams-2000", 2000, 10 * load.warmUpRounds(), 500, 0.1),
                new Sidecars("mesh-60", 6, load),
                new Sidecars("mesh-300", 30, load),
                new Sidecars("mesh-3000", 300, load),
                new Peering("peering-50", 50, load),
                new Peering("peering-1000", 1000, load),
                new GatewayRoutes("gateway-routes-50", 50, load),
                new GatewayRoutes("gateway-routes-1000", 1000, load),
                aclWatchers("acl-watchers-1", 1, load),
                aclWatchers("acl-watchers-50", 50, load),
                new WithAcls(new AclTokens("acl-tokens", 100_000)),
                crossDatacenter("dc-kv-get", load, client -> remoteKvGet(client, "")),
                crossDatacenter("dc-kv-get-consistent", load, client -> remoteKvGet(client, "&consistent")),
                crossDatacenter("dc-health-service-10", load, client -> remoteHealth(client, "")),
                crossDatacenter("dc-health-service-10-consistent", load, client -> remoteHealth(client, "&consistent")),
                new WithAcls(new Replication("dc-copying", 100_000, 10_000)),
                new Checks("checks-200", 200, Duration.ofSeconds(30)),
                new Costly("costly/key-path", 600, "characters", load, CostlyReads::keyPath),
                new Costly("costly/filter", 5_000, "characters", load, CostlyReads::filter),
                new Costly("costly/unfinished-bodies", 50_000, "bytes each", load, UnfinishedBodies::measure),
                new Costly("costly/registration", 100, "services", load, new Registrations()),
                new Costly("costly/regexp-groups", 200, "groups", load, CostlyInputs::regexpGroups),
                new Costly("costly/template-expansion", 10, "references", load, CostlyInputs::templateExpansion),
                new Costly("costly/body-elements", 1_000, "checks", load, CostlyInputs::bodyElements),
                new Costly("costly/transaction-trees", 100, "keys", load, CostlyInputs::transactionTrees),
                new Costly("costly/intention-names", 10, "names", load, CostlyInputs::intentionNames),
                new Costly("costly/cache-keys", 200, "characters", load, CostlyInputs::cacheKeys),
                new WithAcls(new Costly("costly/unknown-tokens", 200, "characters", load, CostlyInputs::unknownTokens)),
                new WithAcls(new Costly("costly/policy-versions", 300, "rules", load, CostlyInputs::policyVersions)),
                new WithAcls(
                        new Costly("costly/explain-segment", 200, "characters", load, CostlyInputs::explainSegment)),
                new Costly("costly/stream-names", 200, "characters", load, StreamNames::measure),
                new Costly("costly/unseen-names", 1_000, "requests", load, new UniqueNames()));
    }

    /** Returns the budgets for relative overhead, such as with and without ACLs, or many tokens against one. */
    public static List<Comparison> comparisons() {
        return Stream.concat(overheads().stream(), HistoryReads.comparisons("history-1m").stream())
                .toList();
    }

    private static List<Comparison> overheads() {
        return List.of(
                new Comparison(
                        "kv-put: CPU relative to kv-put-no-history",
                        "kv-put: CPU per request",
                        "kv-put-no-history: CPU per request",
                        1.15),
                new Comparison(
                        "put-64: CPU relative to put-64-no-history",
                        "put-64: CPU per request",
                        "put-64-no-history: CPU per request",
                        1.15),
                new Comparison(
                        "acl-kv-get: CPU relative to kv-get",
                        "acl-kv-get: CPU per request",
                        "kv-get: CPU per request",
                        1.2),
                Comparison.extraBytes(
                        "events-1000-instances: live heap per idle stream",
                        "events-1000-instances: live heap after, per stream",
                        "events-1000-instances: live heap before, per stream",
                        6 * 1024),
                BackupWrites.comparison("backup-put"),
                Comparison.extraMicros(
                        "audit-kv-get: CPU added to acl-kv-get",
                        "audit-kv-get: CPU per request",
                        "acl-kv-get: CPU per request",
                        10),
                new Comparison(
                        "acl-health-service-10: CPU relative to health-service-10",
                        "acl-health-service-10: CPU per request",
                        "health-service-10: CPU per request",
                        1.2),
                new Comparison(
                        "acl-watchers-50: CPU relative to acl-watchers-1",
                        "acl-watchers-50: CPU per delivery",
                        "acl-watchers-1: CPU per delivery",
                        1.5),
                new Comparison(
                        "dns-query-a-3: CPU relative to dns-a-3",
                        "dns-query-a-3: CPU per response",
                        "dns-a-3: CPU per response",
                        1.3));
    }

    /** Returns a load that is measured while the JVM is still compiling. */
    private static Load early(Load load) {
        return new Load(load.time(), EARLY_WARM_UP, load.watchers(), load.warmUpRounds());
    }

    private static Scenario crossDatacenter(String name, Load load, ClosedLoop.Preparation preparation) {
        return new OtherDatacenter(new ClosedLoop(name, CLIENTS, load, 0.4, preparation));
    }

    private static Scenario aclWatchers(String name, int tokens, Load load) {
        return new WithAcls(new Watchers(
                name, load.watchers(), load.warmUpRounds(), 10, Double.NaN, Double.NaN, new ServiceWithTokens(tokens)));
    }

    /**
     * Returns the cluster scenarios in execution order.
     *
     * @param servers the number of servers; with one, the follower and failover scenarios are omitted
     * @param keys the number of keys in the snapshot
     * @param kills the number of times to kill the leader
     * @param steady the duration of the fault-free load
     */
    public static List<Scenario> ofServers(Load load, int servers, int keys, int kills, Duration steady) {
        double rate = servers > 1 ? 2 : Double.NaN;
        List<Scenario> all = new ArrayList<>();
        all.add(new ColdWrites("cold-put", CLIENTS, 60, kvPut()));
        all.add(new ColdWrites("cold-put-10s", CLIENTS, 10, kvPut()));
        all.add(new ClosedLoop("put-1", 1, load, Double.NaN, client -> kvPut()));
        for (int clients : List.of(CLIENTS, 4 * CLIENTS)) {
            all.add(new ClosedLoop(
                    "put-" + clients,
                    clients,
                    load,
                    servers > 1 ? 0.2 : 0.5,
                    rate,
                    ClosedLoop.ServerRole.LEADER,
                    client -> kvPut()));
        }
        all.add(new WithoutHistory(new ClosedLoop("put-64-no-history", CLIENTS, load, Double.NaN, client -> kvPut())));
        all.add(get("get-default", "", ClosedLoop.ServerRole.LEADER, load, 0.3));
        all.add(get("get-stale", "?stale", ClosedLoop.ServerRole.LEADER, load, Double.NaN));
        all.add(get("get-consistent", "?consistent", ClosedLoop.ServerRole.LEADER, load, 0.25));
        if (servers > 1) {
            all.add(new ClosedLoop(
                    "put-64-follower",
                    CLIENTS,
                    load,
                    Double.NaN,
                    Double.NaN,
                    ClosedLoop.ServerRole.FOLLOWER,
                    client -> kvPut()));
            all.add(get("get-default-follower", "", ClosedLoop.ServerRole.FOLLOWER, load, 0.3));
            all.add(get("get-stale-follower", "?stale", ClosedLoop.ServerRole.FOLLOWER, load, Double.NaN));
            all.add(get("get-consistent-follower", "?consistent", ClosedLoop.ServerRole.FOLLOWER, load, Double.NaN));
            all.add(new LeaderKill("leader-kill", kills));
            all.add(new PausedServers("paused", Duration.ofSeconds(45)));
            Load steadyLoad = new Load(steady, Duration.ZERO, 0, 0);
            all.add(new SteadyLoad(
                    "steady", new ClosedLoop("steady", CLIENTS, steadyLoad, Double.NaN, client -> kvPut())));
        }
        all.add(new ManyKeys("many-keys", keys));
        return all;
    }

    private static Scenario get(String name, String query, ClosedLoop.ServerRole role, Load load, double budget) {
        return new ClosedLoop(name, CLIENTS, load, budget, Double.NaN, role, client -> kvGet(client, query));
    }

    private static List<byte[]> kvGet(SimpleClient client, String query) throws IOException {
        List<byte[]> requests = new ArrayList<>();
        for (int key = 0; key < 1000; key++) {
            client.mustCall(Requests.put("/v1/kv/bench/get/" + key, "v".repeat(100)));
            requests.add(Requests.get("/v1/kv/bench/get/" + key + query));
        }
        return requests;
    }

    private static List<byte[]> kvPut() {
        return IntStream.range(0, 10_000)
                .mapToObj(key -> Requests.put("/v1/kv/bench/put/" + key % 1000, "value-" + key))
                .toList();
    }

    private static List<byte[]> kvList(SimpleClient client) throws IOException {
        for (int key = 0; key < 1000; key++) {
            client.mustCall(Requests.put("/v1/kv/bench/list/" + key, "v".repeat(100)));
        }
        return List.of(Requests.get("/v1/kv/bench/list/?recurse"));
    }

    private static List<byte[]> health(SimpleClient client) throws IOException {
        CatalogData.register(client, "bench-ten", 10);
        return List.of(Requests.get("/v1/health/service/bench-ten?passing"));
    }

    private static List<byte[]> remoteKvGet(SimpleClient client, String mode) throws IOException {
        List<byte[]> requests = new ArrayList<>();
        for (int key = 0; key < 1000; key++) {
            String path = "/v1/kv/bench/get/" + key + "?dc=dc2";
            client.mustCall(Requests.put(path, "v".repeat(100)));
            requests.add(Requests.get(path + mode));
        }
        return requests;
    }

    private static List<byte[]> remoteHealth(SimpleClient client, String mode) throws IOException {
        CatalogData.register(client, "dc2", "bench-ten", 10);
        return List.of(Requests.get("/v1/health/service/bench-ten?passing&dc=dc2" + mode));
    }

    private static byte[] dnsService(SimpleClient client) throws IOException {
        CatalogData.register(client, "bench-dns", 3);
        return DnsQueries.srv("bench-dns.service.consul");
    }

    private static byte[] dnsAddresses(SimpleClient client) throws IOException {
        CatalogData.register(client, "bench-dns", 3);
        return DnsQueries.addresses("bench-dns.service.consul");
    }

    private static byte[] dnsPreparedQuery(SimpleClient client) throws IOException {
        CatalogData.register(client, "bench-dns", 3);
        // A running agent may still have the query from an earlier run.
        if (!client.mustCall(Requests.get("/v1/query")).body().contains("\"bench-found\"")) {
            String query = "{\"Name\": \"bench-found\", \"Service\": {\"Service\": \"bench-dns\"}}";
            client.mustCall(Requests.post("/v1/query", query));
        }
        return DnsQueries.addresses("bench-found.query.consul");
    }

    private record KeySubject() implements Watchers.Subject {

        @Override
        public void prepare(SimpleClient client) throws IOException {
            client.mustCall(Requests.put("/v1/kv/bench/watched", "start"));
        }

        @Override
        public String path() {
            return "/v1/kv/bench/watched";
        }

        @Override
        public byte[] write(int round) {
            return Requests.put("/v1/kv/bench/watched", "round " + round);
        }
    }

    private record FlapSubject(int instances) implements Watchers.Subject {

        @Override
        public void prepare(SimpleClient client) throws IOException {
            CatalogData.register(client, "bench-flap", instances);
        }

        @Override
        public String path() {
            return "/v1/health/service/bench-flap?passing";
        }

        @Override
        public byte[] write(int round) {
            return CatalogData.registration("bench-flap", 7, round % 2 == 0 ? "critical" : "passing");
        }
    }
}
