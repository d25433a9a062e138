package dev.praetor.bench.scenario;

import dev.praetor.bench.load.DnsQueries;
import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.report.Comparison;
import dev.praetor.bench.subject.Https;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The scenarios that exist, with the budgets of ARCHITECTURE.md section 9. */
public final class Scenarios {

    private static final int CLIENTS = 64;

    /** Whoever makes a new connection for each request computes more than the agent. */
    private static final int FEW_CLIENTS = 8;

    private Scenarios() {}

    /**
     * All scenarios of a running agent, in the order in which they run.
     *
     * @param durable whether the agents write to disk, which has a budget of its own
     */
    public static List<Scenario> all(Load load, boolean durable) {
        return List.of(
                new ClosedLoop("kv-get", CLIENTS, load, 0.3, client -> kvGet(client, "")),
                new Guarded(new ClosedLoop(
                        "acl-kv-get", CLIENTS, load, 0.3, client -> AclData.byOneToken(client, kvGet(client, "")))),
                new ClosedLoop("kv-put", CLIENTS, load, durable ? 0.5 : 0.3, client -> kvPut()),
                new ClosedLoop("kv-list-1000", CLIENTS, load, 0.2, client -> kvList(client)),
                new ClosedLoop("health-service-10", CLIENTS, load, 0.1, client -> health(client)),
                new Guarded(new ClosedLoop(
                        "acl-health-service-10",
                        CLIENTS,
                        load,
                        0.3,
                        client -> AclData.byOneToken(client, health(client)))),
                new HttpsRequests("https-new", Https.Access.EVERYBODY, false, FEW_CLIENTS, load, 0.5),
                new HttpsRequests(
                        "https-new-certificates",
                        Https.Access.CLIENTS_WITH_CERTIFICATES,
                        false,
                        FEW_CLIENTS,
                        load,
                        0.5),
                new HttpsRequests("https-kept", Https.Access.EVERYBODY, true, CLIENTS, load, 0.25),
                new DnsAnswers("dns-srv-3", CLIENTS, load, 0.25, Scenarios::dnsService),
                new DnsAnswers("dns-a-3", CLIENTS, load, 0.25, Scenarios::dnsAddresses),
                new DnsAnswers("dns-query-a-3", CLIENTS, load, 0.25, Scenarios::dnsPreparedQuery),
                new Dnsperf("dnsperf-srv-3", 3, CLIENTS, load, 0.25),
                new Watchers("key-watchers", load.watchers(), load.warmUpRounds(), 5, 0.25, 0.2, new KeySubject()),
                new Watchers("flap-100-instances", 500, load.warmUpRounds(), 10, 0.05, Double.NaN, new FlapSubject()),
                // A change costs little, so it takes many until a program that compiles while it runs is at its pace.
                new Streams("streams-2000", 2000, 10 * load.warmUpRounds(), 500, 0.1),
                aclWatchers("acl-watchers-1", 1, load),
                aclWatchers("acl-watchers-50", 50, load),
                new Guarded(new AclTokens("acl-tokens", 100_000)),
                elsewhere("dc-kv-get", load, client -> kvGetElsewhere(client, "")),
                elsewhere("dc-kv-get-consistent", load, client -> kvGetElsewhere(client, "&consistent")),
                elsewhere("dc-health-service-10", load, client -> healthElsewhere(client, "")),
                elsewhere("dc-health-service-10-consistent", load, client -> healthElsewhere(client, "&consistent")),
                new Guarded(new Copying("dc-copying", 100_000, 10_000)),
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
                new Guarded(new Costly("costly/unknown-tokens", 200, "characters", load, CostlyInputs::unknownTokens)),
                new Guarded(new Costly("costly/policy-versions", 300, "rules", load, CostlyInputs::policyVersions)),
                new Guarded(
                        new Costly("costly/explain-segment", 200, "characters", load, CostlyInputs::explainSegment)),
                new Costly("costly/unseen-names", 1_000, "requests", load, new UnseenNames()));
    }

    /** What access control may add to the cost of the same work, and many tokens to that of one. */
    public static List<Comparison> comparisons() {
        return List.of(
                new Comparison(
                        "acl-kv-get: CPU, times that of kv-get",
                        "acl-kv-get: CPU a request",
                        "kv-get: CPU a request",
                        1.2),
                new Comparison(
                        "acl-health-service-10: CPU, times that of health-service-10",
                        "acl-health-service-10: CPU a request",
                        "health-service-10: CPU a request",
                        1.2),
                new Comparison(
                        "acl-watchers-50: CPU, times that of acl-watchers-1",
                        "acl-watchers-50: CPU a delivery",
                        "acl-watchers-1: CPU a delivery",
                        1.5),
                new Comparison(
                        "dns-query-a-3: CPU, times that of dns-a-3",
                        "dns-query-a-3: CPU an answer",
                        "dns-a-3: CPU an answer",
                        1.3));
    }

    private static Scenario elsewhere(String name, Load load, ClosedLoop.Preparation preparation) {
        return new OtherDatacenter(new ClosedLoop(name, CLIENTS, load, 0.4, preparation));
    }

    private static Scenario aclWatchers(String name, int tokens, Load load) {
        return new Guarded(new Watchers(
                name, load.watchers(), load.warmUpRounds(), 10, Double.NaN, Double.NaN, new ServiceWithTokens(tokens)));
    }

    /**
     * The scenarios of durable servers, in the order in which they run.
     *
     * @param servers how many: with one there is no follower, and nobody takes the place of a killed leader
     * @param keys of the snapshot
     * @param kills of the leader
     * @param steady how long the load without faults lasts
     */
    public static List<Scenario> ofServers(Load load, int servers, int keys, int kills, Duration steady) {
        double rate = servers > 1 ? 2 : Double.NaN;
        List<Scenario> all = new ArrayList<>();
        all.add(new ColdWrites("cold-put", CLIENTS, kvPut()));
        for (int clients : List.of(CLIENTS, 4 * CLIENTS)) {
            all.add(new ClosedLoop(
                    "put-" + clients, clients, load, 0.5, rate, ClosedLoop.Place.LEADER, client -> kvPut()));
        }
        all.add(get("get-default", "", ClosedLoop.Place.LEADER, load, 0.3));
        all.add(get("get-stale", "?stale", ClosedLoop.Place.LEADER, load, Double.NaN));
        all.add(get("get-consistent", "?consistent", ClosedLoop.Place.LEADER, load, 0.25));
        if (servers > 1) {
            all.add(new ClosedLoop(
                    "put-64-follower",
                    CLIENTS,
                    load,
                    Double.NaN,
                    Double.NaN,
                    ClosedLoop.Place.FOLLOWER,
                    client -> kvPut()));
            all.add(get("get-default-follower", "", ClosedLoop.Place.FOLLOWER, load, 0.3));
            all.add(get("get-stale-follower", "?stale", ClosedLoop.Place.FOLLOWER, load, Double.NaN));
            all.add(get("get-consistent-follower", "?consistent", ClosedLoop.Place.FOLLOWER, load, Double.NaN));
            all.add(new LeaderKill("leader-kill", kills));
            Load calm = new Load(steady, Duration.ZERO, 0, 0);
            all.add(new SteadyLoad("steady", new ClosedLoop("steady", CLIENTS, calm, Double.NaN, client -> kvPut())));
        }
        all.add(new ManyKeys("many-keys", keys));
        return all;
    }

    private static Scenario get(String name, String query, ClosedLoop.Place place, Load load, double budget) {
        return new ClosedLoop(name, CLIENTS, load, budget, Double.NaN, place, client -> kvGet(client, query));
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

    private static List<byte[]> kvGetElsewhere(SimpleClient client, String mode) throws IOException {
        List<byte[]> requests = new ArrayList<>();
        for (int key = 0; key < 1000; key++) {
            String path = "/v1/kv/bench/get/" + key + "?dc=dc2";
            client.mustCall(Requests.put(path, "v".repeat(100)));
            requests.add(Requests.get(path + mode));
        }
        return requests;
    }

    private static List<byte[]> healthElsewhere(SimpleClient client, String mode) throws IOException {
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
        // A running agent may have it from the last time.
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

    private record FlapSubject() implements Watchers.Subject {

        @Override
        public void prepare(SimpleClient client) throws IOException {
            CatalogData.register(client, "bench-flap", 100);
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
