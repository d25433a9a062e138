package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import dev.praetor.model.agentless.Agentless;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The agent API of servers with {@code agentless.agent_api}. The follower never votes and lacks the setting. */
@Tag("slow")
final class AgentlessApiTest {

    private static final String ROOT = "aaaaaaaa-0000-4000-8000-000000000001";
    private static final String REGISTER = "/v1/agent/service/register";
    private static final String ACL = """
        acl { enabled = true default_policy = "deny" tokens { initial_management = "%1$s" default = "%1$s" } }
        """.formatted(ROOT);

    @TempDir
    private static Path directory;

    private static TestAgent leader;
    private static TestAgent follower;

    @BeforeAll
    static void start() throws IOException {
        leader = server(
                "leader",
                "-bootstrap",
                "-dns-port",
                Ports.free(1).getFirst().toString(),
                "-config-file",
                configure(true).toString());
        follower = server(
                "follower",
                "-retry-join",
                leader.lanAddress(),
                "-hcl",
                "read_replica = true agentless { max_checks = 5 }");
    }

    private static TestAgent server(String name, String... extra) {
        List<String> flags = new ArrayList<>(List.of(
                "-server",
                "-node",
                name,
                "-data-dir",
                directory.resolve(name).toString(),
                "-hcl",
                ACL,
                "-log-level",
                "debug"));
        flags.addAll(List.of(extra));
        return TestAgent.start(directory, flags);
    }

    private static Path configure(boolean enabled) throws IOException {
        return Files.writeString(directory.resolve("leader.hcl"), """
            agentless { agent_api = %b max_checks = 20 check_cidrs = ["127.0.0.1/32"] }
            service { name = "configured" check { ttl = "1h" } }
            """.formatted(enabled));
    }

    @BeforeEach
    void awaitFollower() {
        Awaitility.await().untilAsserted(() -> {
            owned(put(leader, REGISTER, "{'Name':'ready'}"));
            owned(follower.get("/v1/agent/service/ready"));
        });
    }

    private static HttpResponse<String> put(TestAgent agent, String path, String json) {
        return agent.put(path, json.replace('\'', '"'));
    }

    private static String body(int status, HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return response.body().replace('"', '\'');
    }

    private static String owned(HttpResponse<String> response) {
        String body = body(200, response);
        assertThat(response.headers().firstValue("X-Praetor-Owner")).hasValue("cluster");
        return body;
    }

    private static void assertLocal(HttpResponse<String> response) {
        body(200, response);
        assertThat(response.headers().firstValue("X-Praetor-Owner")).isEmpty();
    }

    @Test
    void leaderWarnsThatANewServersValueDoesNotApply() {
        Awaitility.await()
                .untilAsserted(() -> assertThat(leader.log().lines())
                        .filteredOn(line -> line.contains("files differ from the cluster's settings"))
                        .singleElement()
                        .asString()
                        .contains("[WARN]", "settings=agentless.max_checks", "server=follower"));
    }

    @Test
    void anyServerServesAnInstanceThroughItsLife() {
        owned(put(
                follower,
                REGISTER,
                "{'ID':'web1','Name':'web','Port':80,'Connect':{'Native':true},'Check':{'TTL':'1h'}}"));
        assertThat(owned(leader.get("/v1/agent/service/web1"))).contains("'Address':'127.0.0.1'");
        body(503, follower.get("/v1/agent/health/service/id/web1"));
        owned(follower.put("/v1/agent/check/pass/service:web1?note=first", ""));
        owned(put(leader, "/v1/agent/check/update/service:web1", "{'Status':'passing','Output':'second'}"));
        assertThat(owned(follower.get("/v1/agent/checks"))).contains("'Output':'second'");
        assertThat(body(200, leader.get("/v1/health/service/web?passing")))
                .contains("'Node':'agentless'")
                .doesNotContain("serfHealth");

        owned(put(
                follower,
                "/v1/agent/check/register",
                "{'Name':'extra','ServiceID':'web1','TTL':'1h','Status':'warning'}"));
        body(429, leader.get("/v1/agent/health/service/name/web"));
        owned(leader.put("/v1/agent/check/deregister/extra", ""));
        owned(follower.put("/v1/agent/service/maintenance/web1?enable=true&reason=original", ""));
        owned(follower.put("/v1/agent/service/maintenance/web1?enable=true&reason=later", ""));
        assertThat(body(503, leader.get("/v1/agent/health/service/id/web1"))).contains("'maintenance'", "original");
        owned(leader.put("/v1/agent/service/maintenance/web1?enable=false", ""));
        owned(leader.put("/v1/agent/service/maintenance/web1?enable=false", ""));
        owned(follower.get("/v1/agent/health/service/name/web"));

        owned(follower.put("/v1/agent/service/deregister/web1", ""));
        assertThat(body(404, follower.put("/v1/agent/check/pass/service:web1", "")))
                .startsWith("Unknown check ID");
        assertThat(body(404, follower.put("/v1/agent/service/deregister/web1", "")))
                .startsWith("Unknown service ID");
        body(404, put(follower, "/v1/agent/check/register", "{'Name':'extra','ServiceID':'web1','TTL':'1h'}"));
        HttpResponse<String> missing = follower.get("/v1/agent/service/web1");
        assertThat(body(404, missing)).isEqualTo("unknown service ID: web1");
        assertThat(missing.headers().firstValue("X-Praetor-Owner")).hasValue("cluster");
    }

    @Test
    void aCheckIdOfAnotherInstanceIsAConflict() {
        String check = "'Check':{'CheckID':'shared','TTL':'1h'}}";
        owned(put(leader, REGISTER, "{'Name':'first'," + check));
        assertThat(body(409, put(follower, REGISTER, "{'Name':'second'," + check)))
                .startsWith("Conflict: CheckID 'shared' belongs to instance 'first'");
    }

    @Test
    void warnsAboutAMistypedPolicy() {
        String entry = "{'Kind':'service-defaults','Name':'typo','Meta':{'praetor_flap_window':'2m'}}";
        assertThat(put(follower, "/v1/config", entry).headers().allValues("X-Praetor-Warning"))
                .singleElement()
                .asString()
                .startsWith("Meta key \"praetor_flap_window\" has no effect");
    }

    @Test
    void hashFromOneServerBlocksOnAnother() {
        owned(put(leader, REGISTER, "{'Name':'moving','Address':'127.0.0.2'}"));
        String hash = leader.get("/v1/agent/service/moving")
                .headers()
                .firstValue("X-Consul-Contenthash")
                .orElseThrow();
        String path = "/v1/agent/service/moving?hash=" + hash;
        CompletableFuture<HttpResponse<String>> waiting =
                CompletableFuture.supplyAsync(() -> follower.get(path), Thread::startVirtualThread);
        assertThat(owned(follower.get(path + "&wait=300ms"))).contains(hash);
        owned(put(leader, REGISTER, "{'Name':'moving','Address':'127.0.0.3'}"));
        assertThat(owned(waiting.join())).contains("127.0.0.3");
        Awaitility.await().until(() -> leader.log().contains("old_address=127.0.0.2"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        service | 'Check':{'Args':['true'],'Interval':'1s'} | Args
        service | 'Check':{'Args':['true'],'DockerContainerID':'c','Interval':'1s'} | DockerContainerID
        service | 'Check':{'AliasService':'web'} | AliasService
        service | 'Check':{'CheckID':'serfHealth','TTL':'1h'} | CheckID
        service | 'SocketPath':'/run/bad.sock' | SocketPath
        service | 'Kind':'mesh-gateway','Port':1 | Kind
        service | 'Port':1,'Connect':{'SidecarService':{}} | SidecarService
        check | 'TTL':'1h' | ServiceID
        """)
    void rejectsWhatNeedsAnAgent(String kind, String fields, String field) {
        assertThat(body(400, put(follower, "/v1/agent/" + kind + "/register", "{'Name':'bad'," + fields + "}")))
                .contains(field)
                .endsWith("needs a local agent");
        body(404, follower.get("/v1/agent/service/bad"));
    }

    @ParameterizedTest
    @CsvSource({"21, 429, agentless.max_checks", "2000, 400, Checks is too large"})
    void rejectsTooManyChecks(int count, int status, String message) {
        String checks = String.join(",", Collections.nCopies(count, "{'TTL':'1h'}"));
        assertThat(body(status, put(follower, REGISTER, "{'Name':'many','Checks':[" + checks + "]}")))
                .contains(message);
    }

    @Test
    void rejectsALargeDefinition() {
        String check =
                "{'HTTP':'http://127.0.0.2/','Interval':'1h','Header':{'X-Tag':[" + "'a',".repeat(20_000) + "'a']}}";
        assertThat(body(400, put(follower, REGISTER, "{'Name':'large','Check':" + check + "}")))
                .contains("Check 'service:large' is too large", "the limit is 65536");
    }

    @Test
    void noReadOrLogShowsADefinition() throws IOException {
        try (ServerSocket target = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.2"))) {
            String url = "http://me:hunter2@127.0.0.2:" + target.getLocalPort() + "/?key=hunter2";
            owned(put(
                    leader,
                    REGISTER,
                    "{'Name':'private','Check':{'HTTP':'" + url
                            + "','Header':{'X-Key':['hunter2']},'Interval':'1s'}}"));
            Awaitility.await()
                    .until(() -> leader.get("/v1/health/checks/private").body().contains("check_cidrs"));
        }
        for (String path : List.of(
                "agent/checks",
                "health/node/agentless",
                "internal/ui/node/agentless",
                "praetor/history",
                "praetor/explain/health?service=private")) {
            assertThat(body(200, follower.get("/v1/" + path)))
                    .contains("service:private")
                    .doesNotContain("hunter2");
        }
        assertThat(leader.log() + follower.log()).doesNotContain("hunter2");
        assertThat(body(500, follower.put("/v1/agent/check/pass/service:private", "")))
                .isEqualTo("CheckID 'service:private' does not have associated TTL");
    }

    @Test
    void readsAndDnsAlsoNeedTheNode() {
        String token = "bbbbbbbb-0000-4000-8000-000000000001";
        body(
                200,
                put(
                        leader,
                        "/v1/acl/policy",
                        "{'Name':'app','Rules':'service \\'app\\' { policy = \\'write\\' } node \\'leader\\' { policy"
                                + " = \\'read\\' }'}"));
        body(200, put(leader, "/v1/acl/token", "{'SecretID':'" + token + "','Policies':[{'Name':'app'}]}"));
        owned(put(leader, REGISTER + "?token=" + token, "{'Name':'app'}"));
        assertThat(body(403, leader.get("/v1/agent/service/app?token=" + token)))
                .contains("node:read");
        assertThat(body(403, put(follower, REGISTER + "?token=" + token, "{'Name':'other'}")))
                .startsWith("Permission denied");
        assertThat(body(200, leader.get("/v1/agent/services?token=" + token))).isEqualTo("{}");
        assertThat(leader.get("/v1/praetor/doctor").body()).doesNotContain("cannot read the node agentless");
        body(200, put(leader, "/v1/agent/token/dns", "{'Token':'" + token + "'}"));
        Awaitility.await()
                .untilAsserted(() ->
                        assertThat(leader.get("/v1/praetor/doctor").body()).contains("cannot read the node agentless"));
    }

    @Test
    void serverWithoutStateLeavesTheTokenToTheLeader() {
        List<String> flags = List.of(
                "-server",
                "-node",
                "alone",
                "-data-dir",
                directory.resolve("alone").toString(),
                "-hcl",
                ACL,
                "-hcl",
                "agentless { agent_api = true } performance { rpc_hold_timeout = \"100ms\" }");
        try (TestAgent alone = TestAgent.launch(Executable.path(), directory, flags)) {
            Awaitility.await()
                    .ignoreExceptions()
                    .until(() -> alone.get("/v1/status/leader").statusCode() == 200);
            assertThat(body(500, alone.put("/v1/agent/check/pass/any", ""))).isEqualTo("No cluster leader");
            assertThat(body(500, put(alone, REGISTER, "{'Name':'any'}"))).isEqualTo("No cluster leader");
            assertThat(body(500, alone.get("/v1/agent/service/any"))).isEqualTo("No cluster leader");
        }
    }

    @Test
    void localServicesStayLocalAcrossReloads() throws IOException {
        assertLocal(leader.put("/v1/agent/check/pass/service:configured", ""));
        configure(false);
        body(200, leader.put("/v1/agent/reload", ""));
        assertLocal(put(leader, REGISTER, "{'Name':'earlier'}"));
        Awaitility.await().until(() -> !follower.get("/v1/agent/members").body().contains(Agentless.TAG));
        configure(true);
        body(200, leader.put("/v1/agent/reload", ""));
        assertLocal(put(leader, REGISTER, "{'Name':'earlier','Port':1}"));
        assertThat(owned(leader.get("/v1/agent/services"))).contains("'configured'", "'earlier'", "'ready'");
        body(404, follower.get("/v1/agent/service/earlier"));
    }
}
