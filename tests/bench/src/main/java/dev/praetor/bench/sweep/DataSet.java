package dev.praetor.bench.sweep;

import dev.praetor.bench.load.Bulk;
import dev.praetor.bench.load.Pause;
import dev.praetor.bench.load.Requests;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Stores the bulk of a sweep's data. The objects with low numbers are the same at every size, so rows can name them:
 * {@code big-7} runs on {@code node-7}, and {@code svc-1-7} on {@code node-17}. Nothing connects to their addresses.
 */
record DataSet(Size size, InetSocketAddress server, String token) {

    static final int INSTANCES = 10;

    private static final int UPSTREAMS = 3;

    /** Each item has up to two operations, and a transaction up to 128. */
    private static final int ITEMS_PER_TRANSACTION = 64;

    /** A server stores at most 640 coordinates every five seconds, and drops the rest. */
    private static final int COORDINATES_PER_PERIOD = 600;

    private static final int COORDINATE_PERIOD_MILLIS = 5500;

    /** @param sidecars the number of each service's instances that get a sidecar in the part {@code mesh} */
    void fill(String part, String sidecars) throws IOException {
        switch (part) {
            case "catalog" -> fillCatalog();
            case "coordinates" -> fillCoordinates();
            case "mesh" -> fillMesh(Integer.parseInt(sidecars));
            case "keys" -> transact(size.keys(), key -> """
                {"KV": {"Verb": "set", "Key": "app/team-%d/group-%d/key-%d", "Value": "%s"}}
                """.formatted(key % 50, key / 1000, key, value(key)));
            default -> throw new IllegalArgumentException("unknown data: " + part);
        }
    }

    /** Returns about 200 bytes of JSON in base64. */
    static String value(int number) {
        SplittableRandom random = new SplittableRandom(number);
        String json = """
            {"url": "postgres://db-%d.internal:5432/app", "pool": %d, "timeout": "5s", \
            "revision": "%016x%016x%016x%016x", "features": ["retry", "tracing", "cache"]}\
            """.formatted(
                number % 97, number % 40, random.nextLong(), random.nextLong(), random.nextLong(), random.nextLong());
        return Base64.getEncoder().encodeToString(json.getBytes(StandardCharsets.UTF_8));
    }

    private void fillCatalog() throws IOException {
        transact(size.nodes(), node -> """
            {"Node": {"Verb": "set", "Node": {"Node": "node-%1$d", "ID": "b5a1f0de-0000-4000-8000-%1$012d", "Address": "%2$s",
                                              "Meta": {"zone": "z%3$d", "rack": "r%4$d", "os": "linux"}}}},
            {"Check": {"Verb": "set", "Check": {"Node": "node-%1$d", "CheckID": "alive", "Name": "Node alive", "Status": "passing"}}}
            """.formatted(node, address(1, node), node % 3, node % 20));
        transact(size.big(), number -> instance("big", number, number, address(2, number)));
        transact(
                size.services() * INSTANCES,
                number -> instance("svc-" + number / INSTANCES, number % INSTANCES, number, address(3, number)));
    }

    private String instance(String service, int id, int number, String address) {
        String status = number % 50 == 7 ? "critical" : number % 50 == 13 ? "warning" : "passing";
        return """
            {"Service": {"Verb": "set", "Node": "%1$s", "Service": {"ID": "%2$s-%3$d", "Service": "%2$s", "Address": "%4$s", "Port": 20000,
              "Tags": ["v%5$d", "http", "%6$s"], "Meta": {"version": "1.%5$d.0", "team": "team-%7$d", "commit": "%8$08x"}}}},
            {"Check": {"Verb": "set", "Check": {"Node": "%1$s", "CheckID": "service:%2$s-%3$d", "Name": "Service '%2$s' check",
              "Status": "%9$s", "ServiceID": "%2$s-%3$d", "Output": "HTTP GET http://%4$s/health: 200 OK Output: UP"}}}
            """.formatted(
                        node(number),
                        service,
                        id,
                        address,
                        id % 3,
                        number % 20 == 0 ? "canary" : "stable",
                        number % 50,
                        new SplittableRandom(number).nextInt(),
                        status);
    }

    private void fillCoordinates() throws IOException {
        for (int first = 0; first < size.nodes(); first += COORDINATES_PER_PERIOD) {
            int offset = first;
            put(
                    "/v1/coordinate/update",
                    Math.min(COORDINATES_PER_PERIOD, size.nodes() - first),
                    number -> """
                        {"Node": "%s", "Coord": {"Vec": %s, "Error": 0.2, "Height": 1e-5}}
                        """.formatted(
                                    node(offset + number),
                                    new SplittableRandom(offset + number)
                                            .doubles(8, -0.002, 0.002)
                                            .boxed()
                                            .toList()));
            Pause.ofMillis(COORDINATE_PERIOD_MILLIS);
        }
    }

    /** The kinds of config entries are stored in turn, because each relies on the ones before it. */
    private void fillMesh(int sidecars) throws IOException {
        put(
                "/v1/config",
                1,
                _ -> "{\"Kind\": \"proxy-defaults\", \"Name\": \"global\", \"Config\": {\"protocol\": \"http\"}}");
        putEntries("defaults", _ -> "\"Protocol\": \"http\"");
        putEntries(
                "resolver", _ -> "\"DefaultSubset\": \"v0\", \"Subsets\": {%s}".formatted(join(0, 3, """
                    "v%1$d": {"Filter": "Service.Meta.version == `1.%1$d.0`"}
                    """::formatted)));
        putEntries("splitter", _ -> """
            "Splits": [{"Weight": 90, "ServiceSubset": "v0"}, {"Weight": 10, "ServiceSubset": "v1"}]
            """);
        putEntries("router", _ -> """
            "Routes": [{"Match": {"HTTP": {"PathPrefix": "/beta"}}, "Destination": {"ServiceSubset": "v2"}}]
            """);
        putEntries(
                "intentions",
                service -> "\"Sources\": [%s]"
                        .formatted(join(
                                1,
                                6,
                                step -> "{\"Name\": \"svc-%d\", \"Action\": \"allow\"}"
                                        .formatted((service + step) % size.services()))));
        put("/v1/acl/token", size.meshed(), service -> """
            {"SecretID": "%s", "ServiceIdentities": [{"ServiceName": "svc-%d"}]}
            """.formatted(sidecarToken(service), service));
        put("/v1/catalog/register", size.meshed() * sidecars, number -> sidecar(number / sidecars, number % sidecars));
    }

    private void putEntries(String kind, IntFunction<String> fields) throws IOException {
        put(
                "/v1/config",
                size.meshed(),
                service -> "{\"Kind\": \"service-%s\", \"Name\": \"svc-%d\", %s}"
                        .formatted(kind, service, fields.apply(service)));
    }

    private String sidecar(int service, int id) {
        List<String> upstreams = upstreams(service);
        return """
            {"Node": "%1$s", "SkipNodeUpdate": true, "Service": {"Kind": "connect-proxy", "ID": "svc-%2$d-%3$d-proxy",
             "Service": "svc-%2$d-sidecar-proxy", "Port": 21000, "Meta": {"version": "1.%4$d.0"},
             "Proxy": {"DestinationServiceName": "svc-%2$d", "DestinationServiceID": "svc-%2$d-%3$d", "LocalServicePort": 20000, "Upstreams": [%5$s]}}}
            """.formatted(
                        node(service * INSTANCES + id),
                        service,
                        id,
                        id % 3,
                        join(
                                0,
                                UPSTREAMS,
                                each -> "{\"DestinationName\": \"%s\", \"LocalBindPort\": %d}"
                                        .formatted(upstreams.get(each), 9000 + each)));
    }

    /** Returns the token that the sidecars of a service share. */
    static String sidecarToken(int service) {
        return "b5a1f0de-0000-4000-9000-%012d".formatted(service);
    }

    /** The services form a ring, in which each calls the three before it. */
    List<String> upstreams(int service) {
        return IntStream.rangeClosed(1, UPSTREAMS)
                .mapToObj(step -> "svc-" + Math.floorMod(service - step, size.meshed()))
                .toList();
    }

    /** Returns the node of the instance with a number. */
    String node(int number) {
        return "node-" + number % size.nodes();
    }

    private static String address(int network, int number) {
        return "127.%d.%d.%d".formatted(network, number / 250, number % 250 + 1);
    }

    private void transact(int items, IntFunction<String> operations) throws IOException {
        put("/v1/txn", Math.ceilDiv(items, ITEMS_PER_TRANSACTION), number -> {
            int first = number * ITEMS_PER_TRANSACTION;
            return "[" + join(first, Math.min(items, first + ITEMS_PER_TRANSACTION), operations) + "]";
        });
    }

    private void put(String path, int count, IntFunction<String> body) throws IOException {
        Bulk.send(server, count, number -> Requests.withToken(Requests.put(path, body.apply(number)), token));
    }

    private static String join(int from, int to, IntFunction<String> element) {
        return IntStream.range(from, to).mapToObj(element).collect(Collectors.joining(","));
    }
}
