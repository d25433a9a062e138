package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.build.Ports;
import dev.praetor.build.Seed;
import dev.praetor.interop.agent.DnsLookup;
import dev.praetor.interop.agent.RealConsul;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Mixes watches, stale reads, DNS lookups, writes and outages on one client agent. Each write gives a service's only
 * instance the next version, which shows in its address and its check's output. No result may have a lower version
 * than one that the agent has returned or written before. Each outage begins just after the agent has learned of a
 * change, so that it has no time to refresh its copy.
 */
@Tag("slow")
final class MonotonicReadsTest {

    private static final int STEPS = 240;
    private static final int STEPS_PER_OUTAGE = 48;
    private static final List<String> SERVICES = List.of("web", "db");
    private static final List<String> NAMES = List.of("%s.service", "a.%s.service", "b.%s.service", "%s.query");
    private static final Pattern VERSION = Pattern.compile("127\\.9\\.9\\.(\\d+)");

    /** The ways in which the agent learns of a change without a health query for the service. */
    private enum Source {
        CHECKS,
        CATALOG,
        NODE,
        TRANSACTION,
        PREPARED_QUERY
    }

    private final Random random = new Random(Seed.VALUE);
    private final DnsLookup dns = new DnsLookup(Ports.free(1).getFirst());
    private final Map<String, Integer> written = new HashMap<>();
    private final Map<String, Integer> known = new HashMap<>();

    @TempDir
    private Path directory;

    private TestAgent server;
    private TestAgent client;

    @AfterEach
    void stop() {
        Stream.of(client, server).filter(Objects::nonNull).forEach(TestAgent::close);
    }

    @Test
    void noResultIsOlderThanAnEarlierOne() throws IOException, InterruptedException {
        server = TestAgent.start(directory, serverFlags());
        run();
    }

    @Tag("consul")
    @Test
    void noResultIsOlderThanAnEarlierOneWithConsulsServer() throws IOException, InterruptedException {
        server = TestAgent.start(RealConsul.require(), directory, serverFlags());
        run();
    }

    @Test
    void anInstanceThatIsNoLongerNativeLeavesTheMeshLookup() throws IOException {
        server = TestAgent.start(directory, serverFlags());
        dropNative();
    }

    /** Consul's servers send no event for this, so only the view's verification notices it. */
    @Tag("consul")
    @Test
    void anInstanceThatIsNoLongerNativeLeavesTheMeshLookupWithConsulsServer() throws IOException {
        server = TestAgent.start(RealConsul.require(), directory, serverFlags());
        dropNative();
    }

    private void dropNative() throws IOException {
        String name = "web.connect.consul";
        String body = """
            {"Node": "n", "Address": "127.0.1.1", "Service": {"Service": "web", "Port": 80, "Connect": {"Native": %s}}}
            """;
        startClient();
        assertThat(server.put("/v1/catalog/register", body.formatted(true)).statusCode())
                .isEqualTo(200);
        await().pollInSameThread()
                .until(() -> dns.addresses(name).equals("127.0.1.1") && count("client_local_reads") > 0);

        assertThat(server.put("/v1/catalog/register", body.formatted(false)).statusCode())
                .isEqualTo(200);

        // A single result could come from a server while the view is still wrong.
        await().pollInSameThread().until(() -> {
            double before = count("client_local_reads");
            return dns.addresses(name).equals("NXDOMAIN") && count("client_local_reads") > before;
        });
    }

    private static List<String> serverFlags() {
        return List.of("-dev", "-node", "server");
    }

    private void startClient() throws IOException {
        String data = Files.createDirectories(directory.resolve("client")).toString();
        // The long suspicion keeps the frozen server a member.
        String settings = "telemetry { prometheus_retention_time = \"1h\" } gossip_lan { suspicion_mult = 60 }";
        client = TestAgent.start(
                directory,
                List.of(
                        "-node=client",
                        "-data-dir=" + data,
                        "-retry-join=" + server.lanAddress(),
                        "-dns-port=" + dns.port(),
                        "-hcl",
                        settings));
    }

    private void run() throws IOException, InterruptedException {
        startClient();
        for (String service : SERVICES) {
            write(server, service);
            String query = "{\"Name\": \"%1$s\", \"Service\": {\"Service\": \"%1$s\"}}".formatted(service);
            assertThat(server.post("/v1/query", query).statusCode()).isEqualTo(200);
        }
        await().pollInSameThread().until(() -> resolveAll() && count("client_local_reads") > 0);

        for (int step = 1; step <= STEPS; step++) {
            String service = pick(SERVICES);
            switch (random.nextInt(14)) {
                case 0 -> write(server, service);
                case 1 -> {
                    // These suspend the service's local reads for seconds, so the other service gets none.
                    write(client, "db");
                    known.put("db", written.get("db"));
                }
                case 2 -> watch(service, "/v1/health/service/" + service + "?stale");
                case 3, 4 -> watch(service, "/v1/health/state/any?stale&filter=ServiceName==" + service);
                case 5, 6, 7 -> readStale(service);
                case 8, 9 -> {
                    learn(service, pick(List.of(Source.values())));
                    readStale(service);
                }
                default -> resolve(pick(NAMES), service);
            }
            if (step % STEPS_PER_OUTAGE == 0) {
                learn(service, Source.values()[step / STEPS_PER_OUTAGE % Source.values().length]);
                freeze();
                await().pollInSameThread()
                        .until(() -> client.get("/v1/catalog/nodes").statusCode() == 200 && resolveAll());
            }
        }

        // SERVFAIL is never too old, so show that current copies are served.
        await().pollInSameThread().until(() -> resolveAll() && known.equals(written));
        server.kill();
        double before = count("dns_outage_reads");
        await().pollInSameThread().until(() -> resolveAll() && count("dns_outage_reads") > before);
    }

    private <T> T pick(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private void write(TestAgent agent, String service) {
        String body = """
            {"Node": "%1$s-node", "Address": "127.0.1.1",
             "Service": {"Service": "%1$s", "Tags": ["a", "b"], "Address": "127.9.9.%2$d"},
             "Check": {"Name": "up", "ServiceID": "%1$s", "Status": "passing", "Output": "127.9.9.%2$d"}}
            """.formatted(service, written.merge(service, 1, Integer::sum));
        assertThat(agent.put("/v1/catalog/register", body).statusCode()).isEqualTo(200);
    }

    /** Reads the service as soon as a watch reports its change, as Traefik does. */
    private void watch(String service, String path) {
        String index = server.get(path).headers().firstValue("X-Consul-Index").orElseThrow();
        CompletableFuture<Void> writing = CompletableFuture.runAsync(() -> write(server, service));
        check(service, path, client.get(path + "&index=" + index).body());
        readStale(service);
        writing.join();
    }

    private void learn(String service, Source source) {
        write(server, service);
        String get = """
            [{"Check": {"Verb": "get", "Check": {"Node": "%s-node", "CheckID": "up"}}}]
            """.formatted(service);
        HttpResponse<String> response = switch (source) {
            case CHECKS -> client.get("/v1/health/checks/" + service);
            case CATALOG -> client.get("/v1/catalog/service/" + service);
            case NODE -> client.get("/v1/catalog/node-services/" + service + "-node");
            case TRANSACTION -> client.put("/v1/txn", get);
            case PREPARED_QUERY -> client.get("/v1/query/" + service + "/execute");
        };
        check(service, source.name(), response.body());
    }

    private void readStale(String service) {
        String path = "/v1/health/service/" + service + "?stale";
        check(service, path, client.get(path).body());
    }

    private boolean resolve(String pattern, String service) throws IOException {
        String name = pattern.formatted(service) + ".consul";
        String result = dns.addresses(name);
        if (result.equals("SERVFAIL")) {
            return false;
        }
        check(service, name, result);
        return true;
    }

    private boolean resolveAll() throws IOException {
        boolean resolved = true;
        for (String service : SERVICES) {
            for (String pattern : NAMES) {
                // After a write, a prepared query's copy needs a refresh, which a test cannot observe.
                resolved &= resolve(pattern, service) || pattern.endsWith(".query");
            }
        }
        return resolved;
    }

    private void freeze() throws IOException, InterruptedException {
        server.signal("STOP");
        try {
            resolveAll();
        } finally {
            server.signal("CONT");
        }
    }

    private void check(String service, String source, String result) {
        Matcher found = VERSION.matcher(result);
        assertThat(found.find()).as("%s returned %s", source, result).isTrue();
        int version = Integer.parseInt(found.group(1));
        assertThat(version)
                .as("%s with seed %d", source, Seed.VALUE)
                .isGreaterThanOrEqualTo(known.getOrDefault(service, 0));
        known.put(service, version);
    }

    private double count(String counter) {
        String prefix = "consul_" + counter + " ";
        return client.get("/v1/agent/metrics?format=prometheus")
                .body()
                .lines()
                .filter(line -> line.startsWith(prefix))
                .mapToDouble(line -> Double.parseDouble(line.substring(prefix.length())))
                .sum();
    }
}
