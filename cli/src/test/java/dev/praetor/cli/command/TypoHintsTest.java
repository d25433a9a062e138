package dev.praetor.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.json.JsonTree;
import dev.praetor.cli.FakeAgent;
import dev.praetor.cli.fixture.DevAgent;
import dev.praetor.cli.fixture.Run;
import dev.praetor.cli.format.IndentedJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TypoHintsTest {

    private static final String MESH_TOKEN = "0b6f1c52-7d3e-4a89-b1c4-5e2f8a9d3c70";
    private static final String APP_TOKEN = "1c7a2d63-8e4f-4b9a-82d5-6f3a9b0e4d81";
    private static final DevAgent AGENT = DevAgent.start(
            "acl { enabled = true, default_policy = \"deny\", tokens { initial_management = \"root\" } }");

    @BeforeAll
    static void register() {
        await().until(() -> run("root", "kv put config/color blue").code() == 0);
        AGENT.put("/v1/catalog/register?token=root", """
            {"Node": "n2", "Address": "127.0.0.2", "Service": {"Service": "billing"}}
            """);
        AGENT.put("/v1/agent/service/register?token=root", """
            {"Name": "shop", "Port": 80, "Connect": {"SidecarService": {}}}
            """);
        await().until(() -> AGENT.get("/v1/health/connect/shop?token=root").contains("shop"));
        AGENT.put("/v1/agent/service/maintenance/shop?enable=true&reason=disk&token=root", "");
        run("root", "kv put config/app/size 5");
        run("root", "intention create shop billing");
        run("root", "acl policy create -name=app -rules=key_prefix\t\"config/app/\"{policy=\"read\"}");
        run("root", "acl token create -policy-name=app -secret=" + APP_TOKEN);
    }

    @AfterAll
    static void stop() {
        AGENT.close();
    }

    private static Run run(String token, String command) {
        return Run.withVariable(AGENT.address(), "CONSUL_HTTP_TOKEN", token, command.split(" ", -1));
    }

    @Test
    void featureGatesCanOnlyBeDisabled() {
        assertThat(run("root", "operator feature set consul-ai disabled").code())
                .isZero();
        assertThat(run(APP_TOKEN, "operator feature set consul-ai disabled").error())
                .contains("403", "operator:write");
        assertThat(run("root", "operator feature set consul-ai enabled").error())
                .contains("400", "Cannot enable the feature gate \"consul-ai\"");
        assertThat(run("root", "operator feature set consul-ai off").code()).isEqualTo(1);
    }

    @Test
    void joinSuggestsTheAtSignForAFile(@TempDir Path directory) throws IOException {
        String file = Files.createFile(directory.resolve("server.token")).toString();
        try (FakeAgent agent = new FakeAgent()) {
            assertThat(agent.run("join", file).error()).endsWith("pass @" + file + "\n");
            assertThat(agent.run("join", "-config-dir=" + directory, file).error())
                    .endsWith("pass @" + file + "\n");
            assertThat(agent.run("join", file + "s").error()).endsWith("Failed to join any nodes.\n");
        }
    }

    @Test
    void exportWarnsAboutUnknownNames() {
        Run typos = run("root", "services export -name=biling -consumer-peers=eats");
        assertThat(typos.code()).isZero();
        assertThat(typos.error()).isEqualTo("""
            Warning: no service named "biling" is registered. Did you mean "billing"?
            Warning: no peering named "eats" exists.
            """);
    }

    @Test
    void exportDoesNotWarnAboutKnownNamesOrTheWildcard() {
        try (FakeAgent agent = new FakeAgent()) {
            agent.respond("GET /v1/config/exported-services/default", 404, "")
                    .respond("PUT /v1/config", "true")
                    .respond("GET /v1/catalog/service/web", "[{}]")
                    .respond("GET /v1/peering/east", "{}");
            assertThat(agent.run("services", "export", "-name=web", "-consumer-peers=east")
                            .error())
                    .isEmpty();
            assertThat(agent.run("services", "export", "-name=*", "-consumer-peers=east")
                            .error())
                    .isEmpty();
        }
    }

    @Test
    void exportDoesNotWarnAboutNamesThatTheTokenCannotRead() {
        run("root", "acl policy create -name=mesh -rules=mesh=\"write\"");
        run("root", "acl token create -policy-name=mesh -secret=" + MESH_TOKEN);
        Run export = run(MESH_TOKEN, "services export -name=billing -consumer-peers=west");
        assertThat(export.error()).isEmpty();
        assertThat(export.code()).isZero();
    }

    @Test
    void emptyCatalogListsNameTheMissingPermission() {
        assertThat(run("", "catalog services").error()).contains("requires an ACL token with service:read.");
        assertThat(run("", "catalog nodes").error()).contains("requires an ACL token with node:read.");
    }

    @Test
    void emptyCatalogListsDoNotBlameASufficientToken() {
        assertThat(run("root", "catalog nodes -service=biling").error())
                .isEqualTo("No nodes match the given query - try expanding your search.\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "members",
                "catalog nodes",
                "catalog nodes -service=shop",
                "catalog services",
                "config list -kind=service-intentions",
                "connect proxies",
                "history",
                "intention list",
                "kv export",
                "kv get -keys",
                "kv get -recurse",
                "rollback -all -to=0s",
                "watch -type=services"
            })
    void filteredListsSaySoOnce(String command) {
        assertThat(run("", command).error()).containsOnlyOnce("ACLs may hide").doesNotContain("There are no");
        assertThat(run(APP_TOKEN, command).error()).containsOnlyOnce("requires an ACL token");
        assertThat(run("root", command).error()).doesNotContain("ACL");
    }

    @Test
    void historyDoesNotWarnIfThePermissionsCoverTheQuery() {
        assertThat(run(APP_TOKEN, "history -kind=key -prefix=config/app/").error())
                .isEmpty();
        assertThat(run(APP_TOKEN, "history -kind=key -prefix=unused/").error()).contains("ACLs may hide changes");
    }

    @Test
    void exportFailsIfItIsIncomplete() {
        Run complete = run(APP_TOKEN, "kv export config/app/");
        assertThat(complete.code()).isZero();
        assertThat(complete.error()).isEmpty();

        Run partial = run(APP_TOKEN, "kv export config/");
        assertThat(partial.code()).isEqualTo(2);
        assertThat(partial.out()).isEqualTo(complete.out()).contains("config/app/size");
        assertThat(partial.error()).contains("ACLs hide some keys", "not a complete backup");

        Run accepted = run(APP_TOKEN, "kv export -allow-partial config/");
        assertThat(accepted.code()).isZero();
        assertThat(accepted.error()).contains("ACLs hide some keys");

        for (String token : new String[] {"", "anonymous"}) {
            Run anonymous = run(token, "kv export config/");
            assertThat(anonymous.code()).isEqualTo(2);
            assertThat(anonymous.out()).isEqualTo("[]\n");
        }
    }

    @Test
    void aDashIsNotTakenForTheNameOfAnOutputDirectory() {
        for (String command : List.of("kv export -dir=- config/", "kv mirror -once config/ -")) {
            Run dash = run("root", command);
            assertThat(dash.code()).isEqualTo(1);
            assertThat(dash.error()).contains("cannot be standard output");
            assertThat(Path.of("-")).doesNotExist();
        }
    }

    @Test
    void exportJudgesAnonymousCallersByTheirRules() {
        try (FakeAgent agent = new FakeAgent().withHeader("X-Consul-Default-Acl-Policy", "deny")) {
            FakeAgent.CommandResult readable = agent.run("kv", "export", "public/");
            assertThat(readable.code()).isZero();
            assertThat(readable.error()).contains("ACLs may hide keys");

            // The agent has a default token, so it would have set the header.
            agent.respond("GET /v1/acl/token/self", "{}");
            assertThat(agent.run("kv", "export", "public/")).isEqualTo(new FakeAgent.CommandResult(0, "[]\n", ""));
        }
    }

    @Test
    void intentionsAndExplanationsNameUnknownServices() {
        Run create = run("root", "intention create shpo billing");
        assertThat(create.code()).isZero();
        assertThat(create.error())
                .isEqualTo("Warning: no service named \"shpo\" is registered. Did you mean \"shop\"?\n");
        assertThat(run("root", "intention create -deny * billing").error()).isEmpty();

        assertThat(run("root", "connect explain shpo billing").out())
                .contains("First broken link: The service shpo does not exist", "billing has no instance in the mesh");
        assertThat(run("root", "connect explain billing biling").out())
                .contains("billing has no sidecar proxy", "The service biling does not exist");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        members %s                              | 0 | [{"Name":"n1",
        members %s -status=failed               | 2 | []
        info %s                                 | 0 | "raft":{
        maint %s                                | 0 | [{"Node":"n1","ServiceID":"shop","Reason":"disk"}]
        catalog datacenters %s                  | 0 | ["dc1"]
        catalog nodes %s -service=billing       | 0 | [{"Node":"n2","ID":"","Address":"127.0.0.2",
        catalog services %s                     | 0 | {"billing":[],"consul":[],
        config list %s -kind=service-intentions | 0 | [{"Kind":"service-intentions","Name":"billing",
        config read %s -kind=service-intentions -name=billing | 0 | {"Kind":"service-intentions",
        connect explain %s billing shop         | 2 | "Broken":{
        connect proxies %s                      | 0 | "ProxyID":"shop-sidecar-proxy"
        intention check %s billing shop         | 1 | {"Allowed":false}
        intention get %s shop billing           | 0 | "SourceName":"shop"
        intention list %s                       | 0 | "SourceName":"shop"
        intention match %s nothing              | 0 | []
        kv get %s config/color                  | 0 | "Value":"Ymx1ZQ=="
        kv get %s -keys config/                 | 0 | ["config/app/","config/color"]
        kv get %s -recurse nothing/             | 0 | []
        operator autopilot get-config %s        | 0 | "CleanupDeadServers":true
        operator raft list-peers %s             | 0 | "Leader":true
        operator usage instances %s             | 0 | {"dc1":{
        """)
    void printsJsonWithTheUsualExitCode(String command, int code, String expected) {
        Run json = run("root", command.replace("%s", "-format=json"));
        assertThat(json.error()).isEmpty();
        assertThat(json.code()).isEqualTo(code);
        assertThat(new String(
                        IndentedJson.compact(JsonTree.parse(json.out().getBytes(StandardCharsets.UTF_8))),
                        StandardCharsets.UTF_8))
                .contains(expected);
    }

    @Test
    void historyAcceptsDays() {
        Run history = run("root", "history -since=1d -prefix=config/");
        assertThat(history.error()).isEmpty();
        assertThat(history.out()).contains("config/color");
    }

    @Test
    void historyCommandsWarnAboutALeadingSlash() {
        String warning = "Warning: keys normally have no leading slash. Did you mean -prefix=config/?\n";
        assertThat(run("root", "history -prefix=/config/").error()).isEqualTo(warning + "No changes found.\n");
        assertThat(run("root", "history erase -prefix=/config/").error()).startsWith(warning);
        assertThat(run("root", "rollback -prefix=/config/ -to=0s").error()).startsWith(warning);
        assertThat(run("root", "history -prefix=/").error()).endsWith("no leading slash.\nNo changes found.\n");
    }
}
