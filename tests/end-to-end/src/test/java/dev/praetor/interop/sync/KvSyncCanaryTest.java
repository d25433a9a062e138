package dev.praetor.interop.sync;

import static dev.praetor.interop.agent.DefaultDenyAgents.ROOT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.agent.DefaultDenyAgents;
import dev.praetor.interop.agent.ExternalProgram.Result;
import dev.praetor.interop.agent.TestAgent;
import dev.praetor.model.candidate.Candidate;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code kv sync -canary} with a narrow token. The test plays two instances, through the HTTP API. */
@Tag("slow")
@Tag("soak")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class KvSyncCanaryTest {

    private static final List<String> INSTANCES = List.of("shop-1", "shop-2");

    /** Entries such as {@code shop-1=old}. */
    private final Set<String> seen = ConcurrentHashMap.newKeySet();

    private TestAgent agent;
    private SyncFixture shop;

    @BeforeAll
    void start(@TempDir Path directory) {
        agent = DefaultDenyAgents.server(directory);
    }

    @BeforeEach
    void prepare(@TempDir Path directory) throws IOException {
        shop = SyncFixture.of(agent, directory)
                .withRules("key_prefix 'PREFIX' { policy = 'write' } service 'shop' { policy = 'read' }");
        shop.put("db", "old");
        shop.file("db", "new");
        seen.clear();
        INSTANCES.forEach(this::follow);
    }

    private String node() {
        return shop.prefix().replace("/", "");
    }

    /** Reads and reports once. The value "invalid" is rejected, and "unreachable" fails the health check. */
    private void follow(String id) {
        HttpResponse<String> read = agent.get(
                "/v1/kv/" + shop.prefix() + "?recurse&token=" + ROOT + "&node=" + node() + "&service-id=" + id);
        String value = new String(
                Base64.getDecoder().decode(read.body().replaceFirst("(?s).*\"Value\": ?\"([^\"]*).*", "$1")), UTF_8);
        seen.add(id + "=" + value);
        shop.request("/v1/catalog/register", """
            {"Node": "%s", "Address": "127.0.0.1", "Service": {"Service": "shop", "ID": "%s"},
             "Check": {"CheckID": "%2$s", "Name": "up", "ServiceID": "%2$s", "Status": "%s"}}
            """.formatted(
                        node(), id, value.equals("unreachable") ? "critical" : "passing"));
        shop.request("/v1/praetor/config-reports", """
            {"Node": "%s", "ServiceID": "%s", "Prefix": "%s", "Index": %s, "Candidate": "%s", "Status": "%s",
             "Reason": "%s"}
            """.formatted(
                        node(),
                        id,
                        shop.prefix(),
                        read.headers().firstValue("X-Consul-Index").orElseThrow(),
                        read.headers().firstValue(Candidate.HEADER).orElseThrow(),
                        value.equals("invalid") ? "rejected" : "applied",
                        value.equals("unread") ? "not read: " + shop.prefix() + "db" : "read " + value));
    }

    private void followUntil(BooleanSupplier condition) {
        await().until(() -> {
            INSTANCES.forEach(this::follow);
            return condition.getAsBoolean();
        });
    }

    private static CompletableFuture<Result> sync(SyncFixture fixture, String... flags) {
        return CompletableFuture.supplyAsync(
                () -> fixture.sync(Stream.concat(Stream.of("-yes", "-wait=1m", "-canary=1"), Stream.of(flags))
                        .toArray(String[]::new)));
    }

    private String finish(CompletableFuture<Result> job, int status) {
        followUntil(job::isDone);
        assertThat(job.join().status()).as(job.join().output()).isEqualTo(status);
        return job.join().output().replace(node(), "N");
    }

    @ParameterizedTest
    @CsvSource({"invalid, rejected  read ***", "unreachable, critical  health check \"shop-1\" started to fail"})
    void aBadChangeReachesOneInstance(String value, String verdict) throws IOException {
        String before = shop.listing();
        shop.file("db", value);

        assertThat(finish(sync(shop), 1))
                .containsSubsequence("Trying 1 change on 1 of 2 instances.\n", "shop-1 on N  " + verdict)
                .endsWith("Nothing was stored. shop-1 is back on the stored version.\n");
        assertThat(seen).containsExactlyInAnyOrder("shop-1=old", "shop-2=old", "shop-1=" + value);
        assertThat(shop.listing()).isEqualTo(before);
        assertThat(shop.run("history", "-kind=trial").assertSuccess())
                .contains(
                        value.equals("invalid") ? "failed: a canary rejected" : "failed: a canary's health got worse");
    }

    @ParameterizedTest
    @ValueSource(strings = {"candidates?cas", "candidate-store"})
    void aGoodChangeReachesAllDespiteALostResponse(String request) throws IOException {
        try (LossyProxy proxy = new LossyProxy(shop, request)) {
            assertThat(finish(sync(proxy.fixture(), "-observe=0s", "-format=json"), 0))
                    .containsSubsequence(
                            "\"Candidate\"",
                            "\"Canaries\"",
                            "shop-1",
                            "applied",
                            "\"AppliedIndex\": " + shop.index(),
                            "\"Instances\"",
                            "shop-1",
                            "shop-2");
            assertThat(proxy.attempts()).isEqualTo(3);
        }
        assertThat(shop.value("db")).isEqualTo("new");
    }

    @Test
    void aCandidateExcludesASecondJobButNotAWrite() {
        CompletableFuture<Result> job = sync(shop, "-observe=10m", "-message=first");
        followUntil(() -> seen.contains("shop-1=new"));

        assertThat(shop.failedSync("-wait=1m", "-canary=1")).contains("another job", "message \"first\"");
        assertThat(shop.run("kv", "status", shop.prefix()).assertSuccess())
                .contains(
                        "applied (candidate)  read ***",
                        "Key:    " + shop.prefix() + "db",
                        "Canary: shop-1 on " + node());
        assertThat(shop.run("kv", "status", "-format=json", shop.prefix()).assertSuccess())
                .containsOnlyOnce("CanaryOf");

        shop.put("db", "hotfix");
        assertThat(finish(job, 1)).contains("someone wrote to one of its keys", "Nothing was stored");
        assertThat(shop.value("db")).isEqualTo("hotfix");
    }

    @Test
    void failsIfTheStoredChangeIsOverwrittenBeforeAllHaveAppliedIt() {
        CompletableFuture<Result> job = sync(shop, "-observe=0s");
        await().until(() -> {
            follow("shop-1");
            return shop.value("db").equals("new");
        });
        shop.put("db", "hotfix");
        assertThat(finish(job, 1)).contains("the change was stored, but someone has written");
    }

    @Test
    void aSignalCancelsTheCandidate(@TempDir Path scratch) throws IOException, InterruptedException {
        Path output = scratch.resolve("output");
        Process job = shop.start(output, "-wait=1m", "-observe=10m", "-canary=1");
        try {
            followUntil(() -> seen.contains("shop-1=new"));
            job.destroy();
            assertThat(job.waitFor()).isEqualTo(143);
        } finally {
            job.destroyForcibly();
        }
        assertThat(output).content().containsOnlyOnce("\"Error\"").contains("interrupted, and nothing was stored");
        assertThat(agent.get(Candidate.PATH + "?ended&token=" + ROOT + "&prefix=" + shop.prefix())
                        .body())
                .contains(Candidate.CANCELED);
    }

    @Test
    void aPlanStartsNoCandidate() {
        assertThat(shop.failedPlan("-canary=1")).contains("-canary requires -wait");
        assertThat(shop.sync("-wait=1m", "-canary=100%").assertSuccess())
                .contains("Would try 1 change on 2 of 2 instances", "Warning: the canaries are all");
        assertThat(shop.withRules("key_prefix 'PREFIX' { policy = 'read' }")
                        .sync("-wait=1m", "-canary=1")
                        .assertSuccess())
                .contains("cannot choose canaries");
        assertThat(agent.get(Candidate.PATH + "?ended&token=" + ROOT + "&prefix=" + shop.prefix())
                        .body())
                .isEqualToIgnoringWhitespace("[]");
    }

    @Test
    void namesTheKeysThatACanaryDidNotRead() throws IOException {
        shop.file("db", "unread");
        assertThat(finish(sync(shop, "-observe=0s"), 0))
                .contains("did not read these keys, so it has not tried them: P/db\n");
    }

    @Test
    void aRetryAvoidsASilentCanaryUntilItReportsAgain() {
        String[] plan = {"-wait=1m", "-canary=1", "-format=json"};
        assertThat(shop.failedSync("-wait=100ms", "-canary=1")).containsPattern("shop-1 on .*  silent");
        assertThat(shop.sync(plan).assertSuccess()).contains("shop-2").doesNotContain("shop-1");

        shop.put("db", "newer");
        INSTANCES.forEach(this::follow);
        assertThat(shop.sync(plan).assertSuccess()).contains("shop-1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        "TTL": "90s"                                                                           | 1m30s
        "TCP": "127.0.0.1:1", "Interval": "15s", "FailuresBeforeCritical": 3                   | 1m15s
        "TCP": "127.0.0.1:1", "Interval": "10s", "Timeout": "1s", "SuccessBeforePassing": 4    | 41s
        """)
    void listsTheDelayThatOnlyTheAgentKnows(String check, String delay) {
        shop.request("/v1/agent/service/register", "{\"Name\": \"shop\", \"Check\": {" + check + "}}");
        shop.request("/v1/praetor/config-reports", """
            {"ServiceID": "shop", "Prefix": "%s", "Index": %s, "Status": "applied"}
            """.formatted(shop.prefix(), shop.index()));
        assertThat(agent.get("/v1/praetor/config-reports?service-id=shop&prefix=" + shop.prefix() + "&token="
                                + shop.token())
                        .body())
                .containsIgnoringWhitespaces("\"Checks\": {\"Count\": 1, \"Delay\": \"" + delay + "\"}");
    }
}
