package dev.praetor.interop.sync;

import static dev.praetor.interop.agent.DefaultDenyAgents.ROOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.agent.DefaultDenyAgents;
import dev.praetor.interop.agent.ExternalProgram.Result;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** {@code kv sync -wait} with a narrow token. The test plays the instances, through the HTTP API. */
@Tag("slow")
@Tag("soak")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class KvSyncWaitTest {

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
        shop.put("pool?flags=7", "20");
        shop.put("old?flags=9", "1");
        shop.file("pool", "-1");
        shop.file("new", "1");
    }

    /** A later job would name these instances, which do not report on its prefix. */
    @AfterEach
    void deregister() {
        shop.request("/v1/catalog/deregister", "{\"Node\": \"" + node() + "\"}");
    }

    private String node() {
        return shop.prefix().replace("/", "");
    }

    private void register(String id, String health) {
        shop.request("/v1/catalog/register", """
            {"Node": "%s", "Address": "127.0.0.1", "Service": {"Service": "shop", "ID": "%s"},
             "Check": {"CheckID": "%2$s", "Name": "up", "ServiceID": "%2$s", "Status": "%s"}}
            """.formatted(node(), id, health));
    }

    private void report(String id, String below, String status, String reason) {
        shop.request("/v1/praetor/config-reports", """
            {"Node": "%s", "ServiceID": "%s", "Prefix": "%s", "Index": %s, "Status": "%s", "Reason": "%s"}
            """.formatted(
                        node(), id, shop.prefix() + below, shop.index(), status, reason));
    }

    private void follow(String... ids) {
        for (String id : ids) {
            register(id, "passing");
            report(id, "", "applied", "");
        }
    }

    private void reportRollback(String... ids) {
        await().until(() -> shop.value("pool").equals("20"));
        follow(ids);
    }

    /** Runs a sync, and an action once it has written. The output has {@code N} for the node and {@code #} for indexes. */
    private Result sync(Runnable meanwhile, String... flags) {
        CompletableFuture<Result> running = CompletableFuture.supplyAsync(() -> shop.sync(flags));
        await().until(() -> running.isDone() || shop.value("pool").equals("-1"));
        meanwhile.run();
        Result result = running.join();
        return new Result(
                result.command(),
                result.status(),
                result.output()
                        .replaceAll("(?m)^Waiting for .*\n", "")
                        .replace(node(), "N")
                        .replaceAll("index \\d+", "index #"));
    }

    @Test
    void undoesARejectedChange() {
        follow("shop-1", "shop-2");
        Result result = sync(
                () -> {
                    report("shop-1", "", "rejected", "pool must be at least 1");
                    reportRollback("shop-1", "shop-2");
                },
                "-prune",
                "-yes",
                "-wait=1m",
                "-rollback");
        assertThat(result.output()).isEqualTo("""
            + P/new
                (1 line added, 0 removed)
                (syntax not checked)
            - P/old
                (0 lines added, 1 removed)
            ~ P/pool
                (1 line added, 1 removed)
                (syntax not checked)
            Applied 3 changes at index #.
            shop-1 on N  rejected  pool must be at least 1
            Error syncing: an instance rejects the values
            Rolled back at index #.
            After the rollback:
            shop-1 on N  applied
            shop-2 on N  applied
            """);
        assertThat(result.status()).isEqualTo(1);
        assertThat(shop.names()).containsExactly("old", "pool");
        assertThat(shop.value("pool")).isEqualTo("20");
        assertThat(shop.listing()).containsPattern("(?s)\"Flags\": ?9.*\"Flags\": ?7");
    }

    @Test
    void waitsOnlyForHealthyInstancesThatFollowAChangedKey() {
        follow("shop-1", "shop-2", "down");
        report("shop-2", "", "rejected", "an earlier version");
        register("down", "critical");
        register("elsewhere", "passing");
        report("elsewhere", "other/", "applied", "");
        Result result = sync(
                () -> {
                    report("shop-1", "", "applied", "");
                    report("shop-2", "", "restart-needed", "pool is read at startup");
                },
                "-observe=100ms",
                "-yes",
                "-wait=1m",
                "-rollback");
        assertThat(result.assertSuccess())
                .endsWith("Observing health, 1s left.\n"
                        + "shop-1 on N  applied\n"
                        + "shop-2 on N  restart-needed  pool is read at startup\n");
        assertThat(shop.value("pool")).isEqualTo("-1");
    }

    @Test
    void failsIfAnInstanceTurnsCriticalAndPrintsACommandThatUndoesTheChange() {
        follow("shop-1");
        String prefix = shop.prefix();
        Result result = sync(() -> register("shop-1", "critical"), "-yes", "-wait=1m");
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output()).contains("shop-1 on N  critical  health check \"shop-1\" started to fail");
        assertThat(shop.value("pool")).isEqualTo("-1");

        String command = result.output()
                .substring(result.output().indexOf("rollback -prefix"))
                .strip();
        shop.run(command.replace("=P/", "=" + prefix).split(" ")).assertSuccess();
        assertThat(shop.value("pool")).isEqualTo("20");
    }

    @Test
    void warnsOfAnInstanceThatDoesNotReportAndOfAKeyThatIsNotRead() {
        follow("shop-1");
        register("shop-2", "passing");
        String warning =
                "Warning: these instances of service \"shop\" do not report, so nothing shows that they have the"
                        + " change: shop-2 on ";
        assertThat(shop.sync("-wait=1m").assertSuccess()).contains(warning + node() + "\n");

        Result result = sync(
                () -> report("shop-1", "", "applied", "not read: " + shop.prefix() + "new"),
                "-yes",
                "-wait=1m",
                "-observe=0s");
        assertThat(result.assertSuccess())
                .endsWith(
                        "Warning: an instance of service \"shop\" did not read these keys: P/new\n" + warning + "N\n");
    }

    @Test
    void aDrainOfTheOnlyInstanceFailsTheJobButKeepsTheChange() {
        follow("shop-1");
        Result result = sync(
                () -> shop.request("/v1/catalog/register", """
                    {"Node": "%s", "SkipNodeUpdate": true,
                     "Check": {"CheckID": "_node_maintenance", "Name": "drain", "Status": "critical", "Notes": "private"}}
                    """.formatted(node())),
                "-yes",
                "-wait=1m",
                "-observe=0s",
                "-rollback");
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output())
                .contains(
                        "shop-1 on N  drained  with its node\n", "a drain has left too few instances", "stays in place")
                .doesNotContain("private", "ACLs");
        assertThat(shop.value("pool")).isEqualTo("-1");
        assertThat(shop.run("kv", "status", shop.prefix()).assertSuccess()).contains("  maintenance  ");
    }

    @Test
    void undoesAChangeThatAnInstanceIgnores() {
        follow("shop-1");
        Result result = shop.sync("-yes", "-wait=100ms", "-rollback", "-format=json");
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output())
                .contains(
                        "\"Status\": \"silent\"",
                        "no report within 100ms",
                        "RolledBackIndex",
                        "\"Status\": \"pending\"");
        assertThat(shop.value("pool")).isEqualTo("20");
    }

    @Test
    void saysWhatAnInterruptedWaitLeavesBehind(@TempDir Path scratch) throws IOException, InterruptedException {
        follow("shop-1");
        Path output = scratch.resolve("output");
        Process command = shop.start(output, "-wait=10m", "-rollback");
        try {
            // Only the wait sends the index parameter, and its first query returns at once.
            await().until(() -> agent.log()
                    .lines()
                    .anyMatch(line ->
                            line.matches(".*config-reports\\?\\S*index=.*") && line.contains("prefix=" + node())));
            command.destroy();
            assertThat(command.waitFor()).isEqualTo(143);
        } finally {
            command.destroyForcibly();
        }
        assertThat(Files.readString(output))
                .contains("\"AppliedIndex\": " + shop.index(), "the wait was interrupted", "-cas=" + shop.index());
        assertThat(shop.value("pool")).isEqualTo("-1");
    }

    @Test
    void keepsALaterWrite() {
        follow("shop-1");
        Result result = sync(
                () -> {
                    shop.put("new", "hotfix");
                    report("shop-1", "", "rejected", "no");
                },
                "-yes",
                "-wait=1m",
                "-rollback");
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output()).contains("the rollback failed", "\"P/new\" changed at index");
        assertThat(shop.value("pool")).isEqualTo("-1");
    }

    @Test
    void rejectsAChangeThatItsRollbackWouldMakePermanent() {
        shop.put("maintenance?ttl=1h", "on");
        assertThat(shop.failedPlan("-prune", "-wait=1m", "-rollback")).contains("\"P/maintenance\" has a TTL");
        shop.put("pool?ttl=1h", "20");
        assertThat(shop.failedSync("-wait=1m", "-rollback")).contains("\"P/pool\" has a TTL");

        shop.sync("-yes", "-wait=1m", "-rollback", "-exclude=pool").assertSuccess();
        shop.sync("-yes", "-prune").assertSuccess();
        assertThat(shop.names()).containsExactly("new", "pool");
    }

    @Test
    void saysIfThereIsNothingToWaitFor() {
        assertThat(shop.failedPlan("-wait=1m", "-min-instances=1")).contains("found 0 instances");
        assertThat(shop.sync("-yes", "-wait=1m").assertSuccess()).contains("Warning: No healthy instance follows");
        assertThat(shop.failedSync("-wait=100ms", "-min-instances=1"))
                .contains("No changes", "found 0 healthy instances");
    }

    @Test
    void writesNothingIfItCouldNotWait() {
        follow("shop-1");
        assertThat(shop.withRules("key_prefix 'PREFIX' { policy = 'write' }").failedSync("-wait=1m"))
                .contains("ACLs hide the instances", "service:read");
        assertThat(shop.withToken(ROOT).failedSync("-rollback")).contains("-rollback requires -wait");
    }

    @Test
    void undoesItsOwnKeysAfterAWriteToAnother() {
        follow("shop-1");

        Result result = sync(
                () -> {
                    shop.put("banner", "sale");
                    report("shop-1", "", "rejected", "no");
                    reportRollback("shop-1");
                },
                "-yes",
                "-wait=1m",
                "-rollback");

        assertThat(result.status()).isEqualTo(1);
        assertThat(shop.names()).containsExactly("banner", "old", "pool");
    }

    @Test
    void keepsAChangeAfterAnEarlierRejectionAndFailsAgainOnARetry() {
        follow("shop-1");
        report("shop-1", "", "rejected", "no");

        Result result =
                sync(() -> report("shop-1", "", "rejected", "no"), "-yes", "-wait=1m", "-observe=0s", "-rollback");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output()).contains("rejected  no (already before this run)", "stays in place");
        assertThat(shop.failedSync("-wait=1m", "-rollback")).contains("No changes", "rejected  no\n");
        follow("shop-1");
        shop.sync("-yes", "-wait=1m", "-observe=0s").assertSuccess();
    }

    @Test
    void countsAHiddenRejectionWithoutNamingItsInstance() {
        follow("shop-1");
        shop.request("/v1/catalog/register", """
            {"Node": "%s", "Address": "127.0.0.1", "Service": {"Service": "billing"}}
            """.formatted(node()));
        report("billing", "", "applied", "");

        Result result = sync(
                () -> {
                    follow("shop-1");
                    report("billing", "", "rejected", "billing needs a pool");
                    reportRollback("shop-1");
                    report("billing", "", "applied", "");
                },
                "-yes",
                "-wait=1m",
                "-observe=0s",
                "-rollback");

        assertThat(result.output())
                .contains("(instances that ACLs hide)  rejected\n")
                .doesNotContain("billing");
        String list = "/v1/praetor/config-reports?redacted&prefix=" + shop.prefix() + "&token=";
        String reader =
                shop.withRules("key_prefix 'PREFIX' { policy = 'read' }").token();
        assertThat(agent.get(list + shop.token()).body()).doesNotContain("billing");
        assertThat(agent.get(list + shop.token() + "&service-id=billing").body())
                .isEqualToIgnoringWhitespace("[]");
        assertThat(agent.get(list + reader).body()).isEqualToIgnoringWhitespace("[]");
    }

    @Test
    void masksAValueThatAReasonQuotes() throws IOException {
        follow("shop-1");
        shop.file("new", "hunter2");

        assertThat(sync(() -> report("shop-1", "", "rejected", "cannot use hunter2"), "-yes", "-wait=1m")
                        .output())
                .contains("cannot use ***")
                .doesNotContain("hunter2");
        assertThat(shop.failedSync("-wait=1m", "-diff")).contains("cannot use hunter2");
        assertThat(shop.run("kv", "status", "-format=json", shop.prefix()).output())
                .contains("cannot use ***");
        shop.put("new", "rotated");
        assertThat(shop.run("kv", "status", shop.prefix()).output()).contains("rejected: cannot use ***");
        assertThat(shop.run("kv", "status", "-unmasked", shop.prefix()).output())
                .contains("cannot use hunter2");
    }

    @Test
    void retriesARollbackAndRecognizesItsOwnWrite() throws IOException {
        follow("shop-1");
        try (LossyProxy proxy = new LossyProxy(shop, "message=Undo")) {
            Result result = proxy.fixture().sync("-yes", "-prune", "-wait=100ms", "-rollback");
            assertThat(result.output()).contains("Rolled back at index " + shop.index());
            assertThat(proxy.attempts()).isEqualTo(3);
        }
        assertThat(shop.value("pool")).isEqualTo("20");
    }
}
