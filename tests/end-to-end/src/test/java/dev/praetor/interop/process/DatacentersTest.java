package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.RealConsul;
import dev.praetor.interop.agent.TestAgent;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests request forwarding between datacenters of Praetor servers and real Consul servers. */
@Tag("slow")
final class DatacentersTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    private final List<TestAgent> running = new ArrayList<>();

    @AfterEach
    void stop() {
        running.reversed().forEach(TestAgent::close);
    }

    private TestAgent track(TestAgent agent) {
        running.add(agent);
        return agent;
    }

    private static List<String> flags(String datacenter, String node) {
        return List.of("-dev", "-datacenter", datacenter, "-node", node);
    }

    private static List<String> withWanJoin(List<String> flags, TestAgent other) {
        List<String> all = new ArrayList<>(flags);
        all.addAll(List.of("-retry-join-wan", other.wanAddress()));
        return all;
    }

    private static String okBody(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    private static void awaitFederation(TestAgent one, TestAgent other) {
        for (TestAgent agent : List.of(one, other)) {
            await().atMost(TIMEOUT)
                    .until(() -> agent.get("/v1/catalog/datacenters").body().contains("dc1")
                            && agent.get("/v1/catalog/datacenters").body().contains("dc2"));
        }
    }

    @Tag("consul")
    @Test
    void federatesWithAConsulDatacenter() {
        RealConsul consul = RealConsul.require();
        TestAgent ours = track(TestAgent.start(directory, flags("dc1", "ours")));
        TestAgent theirs = track(TestAgent.start(consul, directory, withWanJoin(flags("dc2", "theirs"), ours)));
        awaitFederation(ours, theirs);
        assertForwarding(ours, theirs, "dc2");
        assertForwarding(theirs, ours, "dc1");
    }

    private static void assertStreams(TestAgent local, TestAgent remote, String datacenter) {
        String path = "/v1/health/service/watched?dc=" + datacenter;
        String index = local.get(path).headers().firstValue("X-Consul-Index").orElseThrow();
        remote.put("/v1/agent/service/register", "{\"Name\": \"watched\", \"ID\": \"after-" + index + "\"}");
        await().atMost(TIMEOUT).untilAsserted(() -> {
            HttpResponse<String> woken = local.get(path + "&wait=10s&index=" + index);
            assertThat(okBody(woken)).contains("after-" + index);
            assertThat(woken.headers().firstValue("X-Consul-Query-Backend")).hasValue("streaming");
        });
    }

    @Test
    void serversAndClientAgentsStreamRemoteServices() {
        TestAgent near = track(TestAgent.start(directory, flags("dc1", "near")));
        TestAgent far = track(TestAgent.start(directory, withWanJoin(flags("dc2", "far"), near)));
        awaitFederation(near, far);
        TestAgent client = track(TestAgent.start(
                directory,
                List.of(
                        "-node=client",
                        "-retry-join=" + near.lanAddress(),
                        "-data-dir=" + directory.resolve("client"))));
        for (TestAgent agent : List.of(near, client)) {
            assertStreams(agent, far, "dc2");
            assertThat(agent.get("/v1/health/service/web?dc=nowhere&index=1").body())
                    .endsWith("No path to datacenter");
        }
    }

    /** Tests writes, reads, blocking queries and prepared query failover from one agent to the other's datacenter. */
    private static void assertForwarding(TestAgent local, TestAgent remote, String name) {
        String dc = "?dc=" + name;
        String key = "/v1/kv/in-" + name;
        assertThat(okBody(local.put(key + dc, "one"))).startsWith("true");
        assertThat(okBody(remote.get(key + "?raw"))).isEqualTo("one");
        assertThat(local.get(key + "?raw").statusCode()).isEqualTo(404);

        String index =
                local.get(key + dc).headers().firstValue("X-Consul-Index").orElseThrow();
        CompletableFuture<HttpResponse<String>> waiting =
                CompletableFuture.supplyAsync(() -> local.get(key + dc + "&raw&wait=60s&index=" + index));
        remote.put(key, "two");
        assertThat(okBody(waiting.join())).isEqualTo("two");

        remote.put("/v1/agent/service/register", "{\"Name\": \"only-" + name + "\", \"Port\": 7}");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(okBody(local.get("/v1/health/service/only-" + name + dc)))
                        .contains("only-" + name));
        assertStreams(local, remote, name);
        local.post("/v1/query", """
            {"Name": "far-%s", "Service": {"Service": "only-%s", "Failover": {"NearestN": 1}}}
            """.formatted(name, name));
        assertThat(okBody(local.get("/v1/query/far-" + name + "/execute")).replace(" ", ""))
                .contains("\"Datacenter\":\"" + name + "\"", "\"Failovers\":1");
    }

    @Tag("consul")
    @Test
    void consulClientAgentsWatchRemoteServices() {
        RealConsul consul = RealConsul.require();
        TestAgent near = track(TestAgent.start(directory, flags("dc1", "near")));
        TestAgent far = track(TestAgent.start(directory, withWanJoin(flags("dc2", "far"), near)));
        awaitFederation(near, far);
        TestAgent client = track(TestAgent.start(
                consul,
                directory,
                List.of(
                        "-node",
                        "client",
                        "-retry-join",
                        near.lanAddress(),
                        "-data-dir",
                        directory.resolve("client").toString())));
        String path = "/v1/health/service/web?dc=dc2";
        assertThat(okBody(client.get(path + "&cached"))).isEqualTo("[]");
        far.put("/v1/agent/service/register", "{\"Name\": \"web\", \"Port\": 7}");
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(okBody(client.get(path + "&cached"))).contains("\"Port\":7"));
        assertThat(client.get(path + "&cached").headers().firstValue("X-Consul-Query-Backend"))
                .hasValue("streaming");
        assertThat(client.get("/v1/health/service/web?dc=nowhere&cached").statusCode())
                .isEqualTo(500);
    }

    @Test
    void requestsGoToAnotherServerWhenOneIsKilled() {
        TestAgent near = track(TestAgent.start(directory, flags("dc1", "near")));
        List<TestAgent> far = new ArrayList<>();
        for (int number = 1; number <= 3; number++) {
            List<String> flags = new ArrayList<>(List.of(
                    "-server",
                    "-bootstrap-expect",
                    "3",
                    "-datacenter",
                    "dc2",
                    "-node",
                    "far-" + number,
                    "-data-dir",
                    directory.resolve("far-" + number).toString()));
            if (number == 1) {
                flags = withWanJoin(flags, near);
            } else {
                flags.addAll(List.of("-retry-join", far.getFirst().lanAddress()));
            }
            far.add(track(TestAgent.launch(Executable.path(), directory, flags)));
        }
        far.forEach(TestAgent::awaitLeader);
        // The first server adds the servers that joined only the LAN pool to the WAN pool.
        await().atMost(TIMEOUT)
                .until(() -> near.get("/v1/agent/members?wan=1").body().contains("far-3.dc2"));
        assertThat(okBody(near.put("/v1/kv/key?dc=dc2", "kept"))).startsWith("true");
        far.getFirst().kill();
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(okBody(near.get("/v1/kv/key?dc=dc2&raw"))).isEqualTo("kept"));
        assertThat(okBody(near.get("/v1/catalog/datacenters"))).contains("dc2");
    }
}
