package dev.praetor.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.cli.FakeAgent;
import dev.praetor.cli.fixture.DevAgent;
import dev.praetor.cli.fixture.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TypoHintsTest {

    private static final String MESH_TOKEN = "0b6f1c52-7d3e-4a89-b1c4-5e2f8a9d3c70";
    private static final DevAgent AGENT = DevAgent.start(
            "acl { enabled = true, default_policy = \"deny\", tokens { initial_management = \"root\" } }");

    @BeforeAll
    static void register() {
        await().until(() -> run("root", "kv put config/color blue").code() == 0);
        AGENT.put("/v1/catalog/register?token=root", """
            {"Node": "n2", "Address": "127.0.0.2", "Service": {"Service": "billing"}}
            """);
    }

    @AfterAll
    static void stop() {
        AGENT.close();
    }

    private static Run run(String token, String command) {
        return Run.withVariable(AGENT.address(), "CONSUL_HTTP_TOKEN", token, command.split(" ", -1));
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
            Warning: no service named "biling" is registered.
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
        assertThat(run("root", "catalog nodes -service=biling").error()).endsWith("try expanding your search.\n");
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
