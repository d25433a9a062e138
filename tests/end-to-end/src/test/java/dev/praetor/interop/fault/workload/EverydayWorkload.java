package dev.praetor.interop.fault.workload;

import static dev.praetor.interop.fault.workload.Senders.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.ServerProcess;
import dev.praetor.interop.fault.workload.Senders.Entrance;
import java.io.IOException;
import java.time.Duration;

/** Sends every kind of everyday request to an agent's HTTP and DNS ports. Owned by the fault thread. */
public record EverydayWorkload(Senders senders) {
    /** Starts the clients of a client agent that is in the catalog. They change a service with the agent's name. */
    public void startClients(ServerProcess agent) throws IOException {
        String name = agent.name();
        Entrance entrance = new Entrance(name, () -> agent, Duration.ofMillis(200));
        startRequests(entrance);
        holdLock(entrance);
        String checks = ok(senders.connect(agent).get("/v1/health/node/" + name));
        senders.start(entrance, "agent registration", (http, round) -> registerLocally(http, name + "-local", round));
        // The body includes the modify index, so it also shows a failure between two reads.
        senders.start(
                entrance,
                "node check",
                (http, _) -> assertThat(ok(http.get("/v1/health/node/" + name))).isEqualTo(checks));
    }

    /** Starts the clients that keep nothing on their agent's node, so that the agent can change between rounds. */
    public void startRequests(Entrance entrance) throws IOException {
        String name = entrance.name();
        String key = "/v1/kv/everyday/" + name;
        HttpConnection setup = senders.connect(entrance.agent().get());
        ok(setup.put(key, "0"));
        register(setup, name, 0);
        startReads(entrance, name);
        senders.start(entrance, "write", (http, round) -> ok(http.put(key, Integer.toString(round))));
        senders.start(entrance, "transaction", (http, round) -> createAndDelete(http, "once/" + name + "/" + round));
        senders.start(entrance, "lock", (http, round) -> lockOnce(http, key + "-" + round));
        senders.start(entrance, "catalog registration", (http, round) -> register(http, name, round));
    }

    /** Reads the key and the service that the clients of the entrance {@code name} maintain in dc1. */
    void startReads(Entrance entrance, String name) {
        String key = "/v1/kv/everyday/" + name + "?dc=dc1";
        senders.start(entrance, "read", (http, _) -> ok(http.get(key)));
        senders.start(entrance, "stale read", (http, _) -> ok(http.get(key + "&stale")));
        senders.start(entrance, "consistent read", (http, _) -> ok(http.get(key + "&consistent")));
        senders.lookUp(entrance, "DNS", name + ".service.dc1.consul.");
        senders.watch(entrance, "watch", key + "&wait=5m");
        senders.watch(entrance, "stale watch", key + "&wait=5m&stale");
        senders.watch(entrance, "streamed watch", "/v1/health/service/" + name + "?wait=5m&dc=dc1");
    }

    /** Uses new tokens, and a prepared query for the service {@code name} in dc1. From another datacenter, the query fails over. */
    public void startQueriesAndTokens(Entrance entrance, String name) throws IOException {
        HttpConnection setup = senders.connect(entrance.agent().get());
        ok(setup.post("/v1/query", """
            {"Name": "%1$s", "Service": {"Service": "%1$s", "Failover": {"Datacenters": ["dc1"]}}}
            """.formatted(name)));
        Senders.retry(() -> setup.get("/v1/query/" + name + "/execute?stale"));
        senders.start(
                entrance,
                "prepared query",
                (http, _) -> assertThat(ok(http.get("/v1/query/" + name + "/execute")))
                        .contains("external-" + name));
        senders.lookUp(entrance, "prepared query in DNS", name + ".query.consul.");
        senders.start(entrance, "uncached token", (http, _) -> useNewToken(http, senders.isServer(entrance)));
    }

    void holdLock(Entrance entrance) throws IOException {
        HttpConnection setup = senders.connect(entrance.agent().get());
        String session = createSession(setup);
        assertThat(ok(setup.put("/v1/kv/everyday/" + entrance.name() + "-lock?acquire=" + session, "")))
                .isEqualTo("true");
        senders.start(entrance, "renewal", (http, _) -> ok(http.put("/v1/session/renew/" + session, "")));
    }

    /** The agent authorizes this endpoint itself, so it has to look up the token. */
    private static void useNewToken(HttpConnection http, boolean onServer) throws IOException {
        String secret = Senders.retry(
                        () -> http.put("/v1/acl/token", "{\"Policies\": [{\"Name\": \"global-management\"}]}"))
                .replaceAll("(?s).*\"SecretID\": ?\"([^\"]+)\".*", "$1");
        if (onServer) {
            // The promise excepts a token that the server has not replicated yet. A stale read would not show that it
            // has, because a restarted server forwards those until it has caught up.
            Senders.retry(() -> http.stream("/v1/agent/members", "X-Consul-Token: " + secret + "\r\n", _ -> {}));
        }
        assertThat(ok(http.stream("/v1/agent/members", "X-Consul-Token: " + secret + "\r\n", _ -> {})))
                .contains("\"Name\"");
    }

    private static String createSession(HttpConnection http) throws IOException {
        return ok(http.put("/v1/session/create", "{\"TTL\": \"10s\", \"Behavior\": \"delete\"}"))
                .replaceAll("(?s).*\"ID\": ?\"([^\"]+)\".*", "$1");
    }

    private static void lockOnce(HttpConnection http, String key) throws IOException {
        String session = createSession(http);
        assertThat(ok(http.put(key + "?acquire=" + session, ""))).isEqualTo("true");
        assertThat(ok(http.put(key + "?release=" + session, ""))).isEqualTo("true");
        ok(http.put("/v1/session/destroy/" + session, ""));
        ok(http.delete(key));
    }

    /** The transaction would be rolled back if it were applied twice. */
    private static void createAndDelete(HttpConnection http, String key) throws IOException {
        ok(http.put("/v1/txn", "[{\"KV\": {\"Verb\": \"cas\", \"Key\": \"%s\", \"Index\": 0}}]".formatted(key)));
        ok(http.delete("/v1/kv/" + key));
    }

    private static void register(HttpConnection http, String service, int round) throws IOException {
        ok(http.put("/v1/catalog/register", """
            {"Node": "external-%1$s", "Address": "192.0.2.1", "Service": {"Service": "%1$s", "Tags": ["%2$d"]}}
            """.formatted(service, round)));
    }

    /** The agent returns 200 even if it could not update the catalog, so this checks that too. */
    private static void registerLocally(HttpConnection http, String service, int round) throws IOException {
        String tag = "\"round-" + round + "\"";
        ok(http.put("/v1/agent/service/register", "{\"Name\": \"%s\", \"Tags\": [%s]}".formatted(service, tag)));
        assertThat(ok(http.get("/v1/catalog/service/" + service + "?consistent")))
                .contains(tag);
    }
}
