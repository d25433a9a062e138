package dev.praetor.bench.scenario;

import dev.praetor.bench.load.DnsQueries;
import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.subject.DefaultCluster;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A short-lived application in {@link Churn}, with its own names, token and connections. Not thread-safe. */
final class ChurnApplication implements Closeable {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Pattern ID = Pattern.compile("\"ID\": ?\"([\\w-]{36})\"");

    /** Tokens and policies are padded to about 4 KB, so that they fill the ACL caches during the warm-up. */
    private static final String TOKEN_DESCRIPTION = "x".repeat(3500);

    private static final int PADDING_RULES = 60;

    /** One in this many applications leaves its token, session and lock to expire. Odd, to cover both client agents. */
    private static final int EXPIRE_EVERY = 5;

    /**
     * One in this many applications reads through the agent cache. Each entry parks a query on a server for ten minutes.
     * Thousands of those would move between the servers, and hide a leak in the noise.
     */
    private static final int CACHE_EVERY = 7;

    private final DefaultCluster cluster;
    private final long number;
    private final int agent;
    private final int server;
    private final boolean expires;
    private final String name;
    private final String key;
    private final String accessor = UUID.randomUUID().toString();
    private final String secret = UUID.randomUUID().toString();
    private final List<SimpleClient> connections = new ArrayList<>();
    private final List<SimpleClient> awaitedWatches = new ArrayList<>();
    private String policy = "";
    private String session = "";

    ChurnApplication(DefaultCluster cluster, long number) {
        this.cluster = cluster;
        this.number = number;
        agent = cluster.clients().get((int) (number % cluster.clients().size()));
        server = (int) (number % DefaultCluster.SERVERS);
        expires = number % EXPIRE_EVERY == 0;
        // All names have the same length, so that the live set does not grow with the number.
        name = "app-" + (100_000_000 + number);
        key = "/v1/kv/" + name + "/config";
    }

    /** Creates the application's objects, reads them, and leaves its watches open. */
    void start() throws IOException {
        createToken();
        SimpleClient client = connect(agent);
        call(client, Requests.put("/v1/agent/service/register", """
            {"Name": "%1$s", "Port": 8080, "Tags": ["%1$s"], "Check": {"TTL": "10m", "Status": "warning"}}\
            """.formatted(name)));
        call(client, Requests.put("/v1/agent/check/pass/service:" + name, ""));
        write(client, key, name);
        long keyIndex = read(client, key).index();
        write(client, "/v1/praetor/config-reports", """
            {"ServiceID": "%1$s", "Prefix": "%1$s/config", "Index": %2$d, "Status": "applied"}\
            """.formatted(name, keyIndex));
        session = id(call(client, Requests.put("/v1/session/create", """
            {"Name": "%s", "TTL": "%s", "Behavior": "delete"}\
            """.formatted(name, expires ? "30s" : "10m")))
                .body());
        write(client, "/v1/kv/" + name + "/lock?acquire=" + session, name);

        String health = "/v1/health/service/" + name;
        long healthIndex = read(client, health).index();
        awaitedWatches.add(watch(agent, key + "?index=" + keyIndex));
        awaitedWatches.add(watch(agent, health + "?index=" + healthIndex));
        // These two never fire, and are abandoned.
        watch(server, "/v1/kv/" + name + "/absent?index=" + Math.max(keyIndex, healthIndex));
        watch(agent, health + "-absent?index=" + Math.max(keyIndex, healthIndex));
        call(client, Requests.get(health + "?cached"));
        if (number % CACHE_EVERY == 0) {
            call(client, Requests.get("/v1/catalog/service/" + name + "?cached"));
        }
        for (String suffix : List.of("-old", "-new")) {
            DnsQueries.resolveMissing(
                    cluster.dns(agent), DnsQueries.addresses(name + suffix + ".service.consul"), TIMEOUT);
        }
    }

    private void createToken() throws IOException {
        String rules = """
            service_prefix "%1$s" { policy = "write" } key_prefix "%1$s/" { policy = "write" } \
            session_prefix "client-" { policy = "write" } node_prefix "" { policy = "read" } \
            """.formatted(name)
                + IntStream.range(0, PADDING_RULES)
                        .mapToObj(rule -> "key \"shared/%s/%d\" { policy = \"read\" }".formatted(name, rule))
                        .collect(Collectors.joining(" "));
        policy = id(cluster.call(
                server, Requests.put("/v1/acl/policy", """
                    {"Name": "%s", "Rules": "%s"}\
                    """.formatted(name, rules.replace("\"", "\\\"")))));
        cluster.call(server, Requests.put("/v1/acl/token", """
            {"AccessorID": "%s", "SecretID": "%s", "Description": "%s", "Policies": [{"ID": "%s"}]%s}\
            """.formatted(
                        accessor, secret, TOKEN_DESCRIPTION, policy, expires ? ", \"ExpirationTTL\": \"3m\"" : "")));
    }

    /** Checks that the application is visible, removes its objects, and waits for the watches that this fires. */
    void stop() throws IOException {
        DnsQueries.resolve(cluster.dns(agent), DnsQueries.srv(name + ".service.consul"), TIMEOUT);
        // Every server resolves every token, so that its caches fill at the same rate wherever the client agents
        // connect.
        for (int each = 0; each < DefaultCluster.SERVERS; each++) {
            read(connect(each), key + "?stale");
        }
        SimpleClient client = connect(agent);
        write(client, key, "stopping");
        call(client, Requests.put("/v1/agent/service/deregister/" + name, ""));
        for (SimpleClient watch : awaitedWatches) {
            watch.receive().requireOk();
        }
        call(client, Requests.delete(key));
        if (!expires) {
            write(client, "/v1/session/destroy/" + session, "");
        }
        // Deleting the token first would end the remaining watches before they are abandoned.
        close();
        if (!expires) {
            cluster.call(server, Requests.delete("/v1/acl/token/" + accessor));
        }
        cluster.call(server, Requests.delete("/v1/acl/policy/" + policy));
    }

    private SimpleClient connect(int target) throws IOException {
        SimpleClient client = new SimpleClient(cluster.http(target), TIMEOUT);
        connections.add(client);
        return client;
    }

    private SimpleClient watch(int target, String query) throws IOException {
        SimpleClient client = connect(target);
        client.send(Requests.withToken(Requests.get(query), secret));
        return client;
    }

    private SimpleClient.Result call(SimpleClient client, byte[] request) throws IOException {
        return client.mustCall(Requests.withToken(request, secret));
    }

    private SimpleClient.Result read(SimpleClient client, String path) throws IOException {
        SimpleClient.Result result = call(client, Requests.get(path));
        if (!result.body().contains(name)) {
            throw new IOException("GET " + path + " returned " + result.body());
        }
        return result;
    }

    private void write(SimpleClient client, String path, String body) throws IOException {
        String result = call(client, Requests.put(path, body)).body().strip();
        if (!result.equals("true")) {
            throw new IOException("PUT " + path + " returned " + result);
        }
    }

    private static String id(String response) throws IOException {
        Matcher id = ID.matcher(response);
        if (!id.find()) {
            throw new IOException("no ID in the response " + response);
        }
        return id.group(1);
    }

    /** Closes the connections, which abandons the remaining watches. */
    @Override
    public void close() throws IOException {
        for (SimpleClient connection : connections) {
            connection.close();
        }
    }
}
