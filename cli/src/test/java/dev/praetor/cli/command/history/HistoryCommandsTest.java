package dev.praetor.cli.command.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.cli.FakeAgent;
import dev.praetor.cli.fixture.DevAgent;
import dev.praetor.cli.fixture.Run;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class HistoryCommandsTest {

    private static final DevAgent AGENT = DevAgent.start();

    @AfterAll
    static void stop() {
        AGENT.close();
    }

    private static Run run(String command) {
        return Run.of(AGENT.address(), command.split(" ", -1));
    }

    /** Writes a key and returns the index of the write. */
    private static String put(String key, String value) {
        AGENT.put("/v1/kv/" + key, value);
        return run("history -kind=key -limit=1").out().split(" ", 2)[0];
    }

    @Test
    void rollbackSkipsAndListsKeysThatEndedByThemselves() {
        String session =
                AGENT.put("/v1/session/create", "{\"Behavior\": \"delete\"}").split("\"", -1)[3];
        put("ended/holder?acquire=" + session, "me");
        put("ended/price", "25");
        String good = put("ended/flag?ttl=1s", "on");
        put("ended/price", "0.25");
        AGENT.put("/v1/session/destroy/" + session, "");
        await().until(() -> !AGENT.get("/v1/kv/ended/?keys").contains("flag"));

        assertThat(run("rollback -prefix=ended/ -yes -to=" + good).out())
                .containsOnlyOnce("skip key ended/flag: its old value had a TTL, or its session has ended\n")
                .containsOnlyOnce("skip key ended/holder")
                .contains("applied 1 change");
        assertThat(run("kv get -recurse ended/").out()).isEqualTo("ended/price:25\n");
    }

    @Test
    void rollbackMakesNoTemporaryValuePermanent() {
        put("live/changed?ttl=1h", "old");
        put("live/deleted?ttl=1h", "old");
        String good = put("live/permanent", "old");
        put("live/changed?ttl=1h", "new");
        run("kv delete live/deleted");
        put("live/permanent?ttl=1h", "new");

        assertThat(run("rollback -prefix=live/ -to=" + good).out())
                .contains("skip key live/changed", "skip key live/deleted", "To apply 1 change");
        assertThat(run("rollback -prefix=live/ -yes -to=" + good).out()).contains("applied 1 change");
        assertThat(run("kv get -recurse live/").out()).isEqualTo("live/changed:new\nlive/permanent:old\n");
    }

    @Test
    void erasesThePastVersionsOfAConfigEntry() {
        String entry = "{\"Kind\": \"service-defaults\", \"Name\": \"leaky\", \"Meta\": {\"key\": \"%s\"}}";
        String absent = put("service-defaults/leaky", "a key with the same name");
        AGENT.put("/v1/config", entry.formatted("hunter2"));
        String leaked = put("service-defaults/leaky", "changed");
        AGENT.put("/v1/config", entry.formatted("clean"));

        assertThat(run("history erase -kind=config -name=service-defaults/leaky -yes")
                        .code())
                .isZero();

        String history = "/v1/praetor/history?name=service-defaults/leaky&kind=";
        assertThat(AGENT.get(history + "config")).contains("update").doesNotContain("hunter2");
        assertThat(AGENT.get(history + "key")).contains("Y2hhbmdlZA==");
        assertThat(AGENT.get("/v1/config/service-defaults?at=" + absent)).doesNotContain("leaky");
        assertThat(run("rollback -kind=config -name=service-defaults/leaky -yes -to=" + leaked)
                        .error())
                .contains("410", "erased");
        assertThat(AGENT.get("/v1/config/service-defaults/leaky")).contains("clean");
    }

    @Test
    void erasesTheFreeFormFieldsOfCatalogObjects() {
        String registration = """
            {"Node": "leaky", "Address": "192.0.2.1", "NodeMeta": {"key": "%1$s"},
             "Service": {"Service": "leaky", "Port": 4711, "Tags": ["%1$s"], "Meta": {"key": "%1$s"}},
             "Check": {"CheckID": "c", "ServiceID": "leaky", "Notes": "%1$s", "Status": "passing"}}
            """;
        AGENT.put("/v1/catalog/register", registration.formatted("hunter2"));
        String leaked = put("catalog-point", "");
        AGENT.put("/v1/catalog/register", registration.formatted("clean"));

        for (String kind : List.of("node", "service", "check")) {
            String history = "/v1/praetor/history?name=leaky&kind=" + kind;
            assertThat(AGENT.get(history)).contains("hunter2");
            assertThat(run("history erase -name=leaky -yes -kind=" + kind).code())
                    .isZero();
            assertThat(AGENT.get(history)).contains("hidden").doesNotContain("hunter2");
        }
        assertThat(AGENT.get("/v1/health/service/leaky?passing&at=" + leaked))
                .contains("4711")
                .doesNotContain("hunter2");
    }

    @Test
    void erasingAServiceHidesItsTagsInItsChecksToo() {
        String registration = """
            {"Node": "tagged", "Address": "192.0.2.1", "Service": {"Service": "tagged", "Tags": ["%s"]},
             "Check": {"CheckID": "c", "ServiceID": "tagged", "Notes": "kept", "Status": "passing"}}
            """;
        AGENT.put("/v1/catalog/register", registration.formatted("hunter2"));
        String leaked = put("tagged-point", "");
        AGENT.put("/v1/catalog/register", registration.formatted("clean"));

        run("history erase -kind=service -name=tagged -yes");

        for (String path :
                List.of("/v1/praetor/history?name=tagged&kind=check", "/v1/health/service/tagged?at=" + leaked)) {
            assertThat(AGENT.get(path)).contains("kept").doesNotContain("hunter2");
        }
    }

    @Test
    void pastMeshEndpointsNeedOnlyTheEntriesThatLinkGateways() {
        String defaults = "{\"Kind\": \"service-defaults\", \"Name\": \"meshed\", \"Meta\": {\"key\": \"%s\"}}";
        AGENT.put("/v1/catalog/register", """
            {"Node": "meshed", "Address": "192.0.2.1", "Service": {"Service": "meshed", "Port": 4712, "Connect": {"Native": true}}}
            """);
        AGENT.put("/v1/config", defaults.formatted("hunter2"));
        String point = put("meshed-point", "");
        AGENT.put("/v1/config", defaults.formatted("clean"));
        run("history erase -kind=config -name=service-defaults/meshed -yes");

        assertThat(AGENT.get("/v1/health/connect/meshed?at=" + point)).contains("4712");
        assertThat(AGENT.get("/v1/catalog/connect/meshed?at=" + point)).contains("4712");
    }

    @Test
    void pastMeshEndpointsIncludeTheGatewayOfAFormerDestination() {
        AGENT.put("/v1/catalog/register", """
            {"Node": "exit", "Address": "192.0.2.1", "Service": {"Kind": "terminating-gateway", "Service": "exit", "Port": 4713}}
            """);
        AGENT.put("/v1/config", """
            {"Kind": "service-defaults", "Name": "outside", "Destination": {"Addresses": ["192.0.2.2"], "Port": 80}}
            """);
        AGENT.put("/v1/config", """
            {"Kind": "terminating-gateway", "Name": "exit", "Services": [{"Name": "*"}]}
            """);
        await().until(() -> AGENT.get("/v1/health/connect/outside").contains("4713"));
        String point = put("outside-point", "");

        for (String entry : List.of("service-defaults/outside", "terminating-gateway/exit")) {
            AGENT.delete("/v1/config/" + entry);
            assertThat(AGENT.get("/v1/health/connect/outside?at=" + point)).contains("4713");
        }
    }

    @Test
    void rollbackRestoresAKeyThatWasLockedOnlyAfterThePoint() {
        String good = put("mistaken/config", "kept");
        String session =
                AGENT.put("/v1/session/create", "{\"Behavior\": \"delete\"}").split("\"", -1)[3];
        put("mistaken/config?acquire=" + session, "me");
        AGENT.put("/v1/session/destroy/" + session, "");

        assertThat(run("rollback -prefix=mistaken/ -yes -to=" + good).out()).doesNotContain("skip");
        assertThat(run("kv get mistaken/config").out()).isEqualTo("kept\n");
    }

    @Test
    void rollbackFailsForAnExcludedPrefixAndNamesThoseThatItSkips() {
        put("vault/core", "x");
        String good = put("vase", "x");
        AGENT.delete("/v1/kv/va?recurse");

        for (String confirmation : List.of("", " -yes")) {
            Run excluded = run("rollback -prefix=vault/ -to=" + good + confirmation);
            assertThat(excluded.code()).isEqualTo(1);
            assertThat(excluded.error()).contains("excluded from history");
            assertThat(run("rollback -prefix=va -to=" + good + confirmation).out())
                    .containsOnlyOnce("skip prefix vault/: it is excluded from history")
                    .doesNotContain("_rexec/");
        }
        assertThat(run("kv get -recurse va").out()).isEqualTo("vase:x\n");
    }

    @Test
    void rollbackPrintsItsChangesAndAppliesThemOnlyWhenConfirmed() {
        put("undo/changed", "a\nb");
        String good = put("undo/deleted", "kept");
        put("undo/changed?flags=7", "a\nc");
        AGENT.delete("/v1/kv/undo/deleted");
        put("undo/created", "new");

        assertThat(run("rollback -prefix=undo/ -to=" + good).out())
                .contains("create key undo/deleted\n    (1 line added, 0 removed)\n")
                .doesNotContain("kept");
        Run preview = run("rollback -diff -prefix=undo/ -to=" + good);
        assertThat(preview.out()).startsWith("""
            delete key undo/created
                - new
            create key undo/deleted
                + kept
            update key undo/changed
                flags: 7 -> 0
                  a
                - c
                + b
            Nothing was changed. To apply 3 changes, run again with -to=\
            """);
        assertThat(run("kv get undo/created").out()).isEqualTo("new\n");
        assertThat(run("kv get -at=" + good + " -keys undo/").out()).isEqualTo("undo/changed\nundo/deleted\n");

        String confirmation =
                preview.out().substring(preview.out().indexOf("-to=")).strip();
        assertThat(run("rollback -prefix=undo/ " + confirmation).out()).contains("applied 3 changes");
        assertThat(run("kv get -recurse undo/").out()).isEqualTo("undo/changed:a\nb\nundo/deleted:kept\n");
    }

    @Test
    void rollbackFailsIfAKeyChangedAfterThePreview() {
        String good = put("race/a", "1");
        put("race/a", "2");
        String preview = run("rollback -prefix=race/ -to=" + good).out();
        put("race/b", "unseen");

        Run late = run("rollback -prefix=race/ "
                + preview.substring(preview.indexOf("-to=")).strip());
        assertThat(late.code()).isEqualTo(1);
        assertThat(late.error()).contains("409", "race/b");
        assertThat(run("kv get -recurse race/").out()).isEqualTo("race/a:2\nrace/b:unseen\n");
    }

    @Test
    void listsATrialWithItsKeysAndCanaries() {
        String id = "00000000-0000-4000-8000-000000000001";
        AGENT.put("/v1/catalog/register", """
            {"Node": "app", "Address": "127.0.0.1", "Service": {"Service": "edge"}}
            """);
        AGENT.put("/v1/praetor/config-reports", """
            {"Node": "app", "ServiceID": "edge", "Index": 1, "Status": "applied", "Candidate": "none"}
            """);
        AGENT.put("/v1/praetor/candidates?prefix=tried/&message=4f2a&id=" + id, """
            {"Set": [{"Key": "tried/a b"}], "Canaries": [{"Node": "app", "ServiceID": "edge"}]}
            """);
        AGENT.delete("/v1/praetor/candidates?reason=rejected&id=" + id);

        assertThat(run("history -prefix=tried/ -detailed").out())
                .containsSubsequence(
                        "end     trial tried/ (edge on app) failed: a canary rejected the change  request",
                        "start   trial tried/ (edge on app)  sync",
                        "message \"4f2a\"\n    candidate " + id + "\n    key \"tried/a b\"\n    canary edge on app\n");
    }

    @Test
    void rollsBackAConfigEntry() {
        String absent = put("marker", "config");
        AGENT.put("/v1/config", "{\"Kind\":\"service-defaults\",\"Name\":\"web\",\"Protocol\":\"http\"}");
        assertThat(run("rollback -kind=config -name=service-defaults/web -yes -to=" + absent)
                        .out())
                .contains("delete config service-defaults/web", "-   \"Protocol\": \"http\"", "applied 1 change ");
        assertThat(AGENT.get("/v1/config/service-defaults")).doesNotContain("web");
    }

    @Test
    void erasedValuesAreNeitherShownNorRestored() {
        String leaked = put("leak", "hunter2");
        put("leak", "rotated");
        assertThat(run("history erase -name=leak").error()).contains("Add -yes");
        assertThat(run("history -name=leak -detailed").out()).contains("- hunter2");

        assertThat(run("history erase -name=leak -yes").code()).isZero();
        assertThat(run("history -name=leak -detailed").out())
                .contains("(values erased, or older than the token's permissions)")
                .doesNotContain("hunter2");
        assertThat(run("rollback -name=leak -to=" + leaked).error()).contains("410");
    }

    @Test
    void aNameCannotImitateAnotherRecord() {
        AGENT.put("/v1/txn", "[{\"KV\":{\"Verb\":\"set\",\"Key\":\"odd/a\\n9 \\u001b[2J\"}}]");
        assertThat(run("history -prefix=odd/").out()).hasLineCount(1).contains("key \"odd/a\\n9 \\x1b[2J\"");
    }

    @Test
    void listsAndFollowsMoreThanOnePage() {
        String start = put("marker", "pages");
        for (int batch = 0; batch < 21; batch++) {
            AGENT.put(
                    "/v1/txn",
                    IntStream.range(batch * 100, batch * 100 + 100)
                            .mapToObj(i -> "{\"KV\":{\"Verb\":\"set\",\"Key\":\"many/" + i + "\"}}")
                            .collect(Collectors.joining(",", "[", "]")));
        }
        Run limited = run("history -prefix=many/ -format=json");
        assertThat(limited.out()).hasLineCount(100).startsWith("{\"Index\":");
        assertThat(limited.error()).contains("-limit=0");
        List<String> all = run("history -prefix=many/ -limit=0").out().lines().toList();
        assertThat(all).hasSize(2_100).doesNotHaveDuplicates();

        Run follow = Run.start(AGENT.address(), "history", "-prefix=many/", "-follow", "-since=" + start);
        await().until(() -> follow.out().lines().count() == 2_100);
        put("many/last", "x");
        await().until(() -> follow.out().contains("many/last"));
        assertThat(follow.out().lines().toList())
                .hasSize(2_101)
                .startsWith(all.reversed().toArray(String[]::new));
        follow.interrupt();
        await().until(follow::hasExited);
    }

    @Test
    void followResumesAfterAnOutageAndFailsAtAGap() {
        String history = "GET /v1/praetor/history";
        try (FakeAgent agent = new FakeAgent().withHeader("X-Consul-Index", "7").respond(history, "[]")) {
            Run follow = Run.start(agent.address(), "history", "-follow");
            await().until(() -> agent.requests().size() > 1);
            agent.respond(history, 500, "No cluster leader");
            await().until(() -> follow.error().contains("Reconnecting"));
            agent.respond(history, 410, "too old");
            await().until(follow::hasExited);
            assertThat(follow.code()).isEqualTo(1);
            assertThat(follow.error()).contains("410 (too old)");
            assertThat(agent.lastRequest()).endsWith("since=7").doesNotContain("index=");
        }
    }

    @Test
    void aKeyWithATtlExpires() {
        assertThat(run("kv put -ttl=1s lease x").code()).isZero();
        await().until(() -> run("history -name=lease").out().contains("delete  key lease  ttl"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        history app/a                               | Use -name or -prefix
        history -diff                               | -diff requires -since
        history -since=yesterday                    | Invalid since
        history -follow -until=1                    | cannot be combined
        history erase -kind=token -name=a -yes      | Invalid kind "token"
        history erase -prefix= -yes                 | must not be empty
        rollback -prefix= -to=1 -yes                | must not be empty
        rollback -name=a                            | -to is required
        rollback -name=vault/a -to=1                | 410
        rollback -kind=config -prefix=mesh/ -to=1   | one at a time
        kv get -at= a                               | Invalid at
        kv put -ttl= a b                            | Invalid ttl
        """)
    void rejectsInvalidInput(String command, String error) {
        Run run = run(command);
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.error()).contains(error);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kv get -at=1 a",
                "kv get -at=1 missing",
                "kv put -ttl=1m a b",
                "history",
                "history -follow",
                "rollback -name=a -to=1 -yes"
            })
    void failsAgainstAnAgentThatIgnoresTheParameters(String command) {
        try (FakeAgent consul = new FakeAgent().respond("GET /v1/kv/a", "[{\"Key\":\"a\",\"Value\":\"eA==\"}]")) {
            FakeAgent.CommandResult result = consul.run(command.split(" ", -1));
            assertThat(result.code()).isEqualTo(1);
            assertThat(result.out()).isEmpty();
            assertThat(result.error()).contains("does not support the feature");
            assertThat(consul.requests()).allMatch(request -> request.startsWith("GET "));
        }
    }

    @Test
    void writesNoKeyWithATtlWhileAServerLacksTheFeature() {
        try (FakeAgent mixed = new FakeAgent().respond("GET /v1/praetor/features", "[\"mesh\"]")) {
            assertThat(mixed.run("kv", "put", "-ttl=1m", "-datacenter=dc2", "a", "b")
                            .error())
                    .contains("not every server");
            assertThat(mixed.requests()).containsExactly("GET /v1/praetor/features?dc=dc2");
        }
    }
}
