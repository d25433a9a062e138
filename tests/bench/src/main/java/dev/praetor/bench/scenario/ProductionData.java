package dev.praetor.bench.scenario;

import dev.praetor.bench.load.DnsQueries;
import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Base64;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.random.RandomGenerator;

/**
 * The data and requests of {@link Production}. For each node there are ten checked instances and 100 keys of 512 bytes.
 * A service has 25 instances, and a key prefix has 50 keys.
 *
 * @param nodes the number of nodes, at least three
 */
record ProductionData(int nodes) {

    static final int INSTANCES_PER_SERVICE = 25;

    private static final String TOKEN = "b5a1f0de-0000-4000-8000-000000000001";
    private static final int INSTANCES_PER_NODE = 10;
    private static final int KEYS_PER_PREFIX = 50;
    private static final int VALUE_BYTES = 512;

    /**
     * Creates the token that the load uses, which is limited to the load's keys, nodes and services. Like any token for
     * service discovery, it may also read all nodes, because an instance can be on any of them.
     */
    static void createToken(InetSocketAddress server) throws IOException {
        try (SimpleClient client = new SimpleClient(server)) {
            String rules = """
                key_prefix "apps/" { policy = "write" }
                node_prefix "" { policy = "read" }
                node_prefix "node-" { policy = "write" }
                service_prefix "service-" { policy = "write" }
                """;
            client.mustCall(Requests.put(
                    "/v1/acl/policy", """
                        {"Name": "apps", "Rules": "%s"}
                        """.formatted(rules.replace("\"", "\\\"").replace("\n", "\\n"))));
            client.mustCall(Requests.put("/v1/acl/token", """
                {"SecretID": "%s", "Policies": [{"Name": "apps"}]}
                """.formatted(TOKEN)));
        }
    }

    /** Returns the number of transactions that write the data. */
    int transactions() {
        return nodes + prefixes();
    }

    byte[] transaction(int number) {
        RandomGenerator random = new SplittableRandom(number);
        return Requests.put(
                "/v1/txn", number < nodes ? nodeOperations(number, random) : keyOperations(number - nodes, random));
    }

    private String nodeOperations(int node, RandomGenerator random) {
        StringJoiner operations = new StringJoiner(",", "[", "]");
        operations.add("""
            {"Node":{"Verb":"set","Node":{"Node":"node-%s","Address":"127.0.9.1","Meta":{"zone":"%s"}}}}
            """.formatted(node, node % 3));
        for (int slot = 0; slot < INSTANCES_PER_NODE; slot++) {
            int instance = node * INSTANCES_PER_NODE + slot;
            operations.add(
                    """
                    {"Service":{"Verb":"set","Node":"node-%s","Service":{"ID":"instance-%s","Service":"%s","Port":%s,
                    "Tags":["production","http"],"Meta":{"version":"1.4.2"}}}},{"Check":{"Verb":"set","Check":%s}}
                    """.formatted(node, instance, service(instance), 8000 + slot, check(instance, "passing", random)));
        }
        return operations.toString();
    }

    private static String keyOperations(int prefix, RandomGenerator random) {
        StringJoiner operations = new StringJoiner(",", "[", "]");
        for (int key = 0; key < KEYS_PER_PREFIX; key++) {
            operations.add("{\"KV\":{\"Verb\":\"set\",\"Key\":\"" + key(prefix, key) + "\",\"Value\":\""
                    + Base64.getEncoder().encodeToString(value(random)) + "\"}}");
        }
        return operations.toString();
    }

    /** Returns a KV read (40 in 70), a list (5), a KV write (20) or a check update (5). */
    byte[] readOrWrite(RandomGenerator random) {
        int kind = random.nextInt(70);
        int prefix = random.nextInt(prefixes());
        String path = "/v1/kv/" + key(prefix, random.nextInt(KEYS_PER_PREFIX));
        if (kind < 45) {
            return get(kind < 40 ? path : "/v1/kv/apps/" + prefix + "/?recurse");
        }
        return Requests.withToken(kind < 65 ? Requests.put(path, value(random)) : flap(random), TOKEN);
    }

    private byte[] flap(RandomGenerator random) {
        int instance = randomInstance(random);
        String status = random.nextBoolean() ? "passing" : "critical";
        return Requests.put(
                "/v1/catalog/register", """
                    {"Node":"node-%s","SkipNodeUpdate":true,"Check":%s}
                    """.formatted(instance / INSTANCES_PER_NODE, check(instance, status, random)));
    }

    byte[] healthQuery(RandomGenerator random) {
        return get("/v1/health/service/" + service(randomInstance(random)) + "?passing&stale");
    }

    byte[] dnsQuery(RandomGenerator random) {
        return DnsQueries.srv(service(randomInstance(random)) + ".service.consul");
    }

    byte[] blockingQuery(int watcher, long index) {
        return get("/v1/health/service/" + service(watcher) + "?stale&wait=60s&index=" + index);
    }

    /** Returns a request with the load's token. */
    static byte[] get(String path) {
        return Requests.withToken(Requests.get(path), TOKEN);
    }

    private String check(int instance, String status, RandomGenerator random) {
        return """
            {"Node":"node-%s","CheckID":"check-%s","Name":"http","ServiceID":"instance-%s","ServiceName":"%s",
            "Status":"%s","Output":"HTTP GET /health: %s"}
            """.formatted(
                instance / INSTANCES_PER_NODE, instance, instance, service(instance), status, random.nextLong());
    }

    private int prefixes() {
        return 2 * nodes;
    }

    private int randomInstance(RandomGenerator random) {
        return random.nextInt(nodes * INSTANCES_PER_NODE);
    }

    String service(int instance) {
        return "service-" + instance % (nodes * INSTANCES_PER_NODE / INSTANCES_PER_SERVICE);
    }

    static String key(int prefix, int key) {
        return "apps/" + prefix + "/setting-" + key;
    }

    private static byte[] value(RandomGenerator random) {
        byte[] value = new byte[VALUE_BYTES];
        random.nextBytes(value);
        return value;
    }
}
