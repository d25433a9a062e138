package dev.praetor.cli.command.acl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.cli.FakeAgent;
import dev.praetor.cli.FakeAgent.CommandResult;
import dev.praetor.cli.fixture.Run;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code acl policy}. The expected output and requests are those of Consul 1.21.4. */
class PolicyCommandsTest {

    private static final String ID = "eb2a4a5c-0000-4000-8000-000000000001";
    private static final String POLICY = "{\"ID\":\"" + ID + "\",\"Name\":\"app\",\"Description\":\"an"
            + " app\",\"Rules\":\"acl ="
            + " \\\"read\\\"\",\"Datacenters\":[\"dc1\",\"dc2\"],\"Hash\":\"AP8=\",\"CreateIndex\":3,\"ModifyIndex\":4}";

    private final FakeAgent agent = new FakeAgent();

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        agent.close();
    }

    private void stubPolicies() {
        agent.respond(
                "GET /v1/acl/policies",
                "[" + POLICY + ",{\"ID\":\"ebffffff-0000-4000-8000-000000000002\",\"Name\":\"b\"}]");
        agent.respond("GET /v1/acl/policy/" + ID, POLICY);
        agent.respond("GET /v1/acl/policy/name/app", POLICY);
    }

    @Test
    void readsRulesFromAFileOrStandardInput() throws IOException {
        agent.respond("PUT /v1/acl/policy", POLICY);
        Path rules = Files.writeString(directory.resolve("r.hcl"), "acl = \"read\"");
        assertThat(agent.run("acl", "policy", "create", "-name=app", "-rules=@" + rules, "-valid-datacenter=dc1"))
                .isEqualTo(new CommandResult(0, """
                    ID:           %s
                    Name:         app
                    Description:  an app
                    Datacenters:  dc1, dc2
                    Rules:
                    acl = "read"
                    """.formatted(ID), ""));
        assertThat(agent.lastRequest())
                .isEqualTo("PUT /v1/acl/policy {\"Name\":\"app\",\"Description\":\"\",\"Rules\":\"acl = \\\"read\\\"\","
                        + "\"Datacenters\":[\"dc1\"]}");
        Run.withInput(agent.address(), "acl = \"write\"\r\n", "acl", "policy", "create", "-name=x", "-rules=-");
        assertThat(agent.lastRequest()).contains("\"Rules\":\"acl = \\\"write\\\"\\r\\n\"");
    }

    @Test
    void warnsAboutUnknownRulesAndSucceeds() {
        stubPolicies();
        agent.respond("PUT /v1/acl/policy", POLICY);
        agent.respond("PUT /v1/acl/policy/" + ID, POLICY);
        for (String command : new String[] {"create", "update"}) {
            CommandResult result =
                    agent.run("acl", "policy", command, "-name=app", "-rules=keys \"a\" { policy = \"deny\" }");
            assertThat(result.code()).isZero();
            assertThat(result.error()).isEqualTo("Warning: unknown rule \"keys\" is ignored\n");
        }
    }

    @Test
    void warnsAboutAnEmptyRulesFile() throws IOException {
        agent.respond("PUT /v1/acl/policy", POLICY);
        Path rules = Files.writeString(directory.resolve("r.hcl"), "\n");
        assertThat(agent.run("acl", "policy", "create", "-name=app", "-rules=@" + rules)
                        .error())
                .isEqualTo("Warning: the file \"" + rules + "\" is empty, so the policy has no rules\n");
    }

    @Test
    void readsUtf16Rules() throws IOException {
        agent.respond("PUT /v1/acl/policy", POLICY);
        Path rules = Files.write(directory.resolve("r.hcl"), "\ufeffkey \"ä\" {}".getBytes(StandardCharsets.UTF_16LE));
        assertThat(agent.run("acl", "policy", "create", "-name=app", "-rules=@" + rules)
                        .code())
                .isZero();
        assertThat(agent.lastRequest()).contains("\"Rules\":\"key \\\"ä\\\" {}\"");
    }

    @Test
    void showsJsonAndMetadata() {
        stubPolicies();
        assertThat(agent.run("acl", "policy", "read", "-name=app", "-meta").out())
                .contains("Datacenters:  dc1, dc2\nHash:         00ff\nCreate Index: 3\nModify Index: 4\nRules:\n");
        assertThat(agent.run("acl", "policy", "read", "-name=app", "-format=json")
                        .out())
                .isEqualTo("""
                    {
                        "ID": "%s",
                        "Name": "app",
                        "Description": "an app",
                        "Rules": "acl = \\"read\\"",
                        "Datacenters": [
                            "dc1",
                            "dc2"
                        ],
                        "Hash": "AP8=",
                        "CreateIndex": 3,
                        "ModifyIndex": 4
                    }
                    """.formatted(ID));
        assertThat(agent.run("acl", "policy", "list").out()).isEqualTo("""
            app:
               ID:           %s
               Description:  an app
               Datacenters:  dc1, dc2
            b:
               ID:           ebffffff-0000-4000-8000-000000000002
               Description:\s\s
               Datacenters:\s\s

            """.formatted(ID));
        assertThat(agent.run("acl", "policy", "list", "-format=json").out())
                .contains("\"Datacenters\": null,\n        \"Hash\": null,\n        \"CreateIndex\": 0,")
                .doesNotContain("Rules");
    }

    @Test
    void findsPoliciesByIdPrefix() {
        stubPolicies();
        assertThat(agent.run("acl", "policy", "read", "-id=eb2").out()).startsWith("ID:           " + ID);
        assertThat(agent.run("acl", "policy", "read", "-id=eb").error())
                .isEqualTo("Error determining policy ID: Partial policy ID is not unique\n");
        assertThat(agent.run("acl", "policy", "delete", "-id=x").error())
                .isEqualTo("Error determining policy ID: No such policy ID with prefix: x\n");
        assertThat(agent.run("acl", "policy", "read", "-name=none").error())
                .isEqualTo("Error policy not found: none\n");
        assertThat(agent.run("acl", "policy", "delete", "-name=none").error())
                .isEqualTo("Error determining policy ID: No such policy with name: none\n");
    }

    @Test
    void updateMergesUnlessNoMergeIsSet() {
        stubPolicies();
        agent.respond("PUT /v1/acl/policy/" + ID, POLICY);
        agent.run("acl", "policy", "update", "-id=eb2", "-description=");
        assertThat(agent.lastRequest())
                .contains("\"Name\":\"app\",\"Description\":\"\",\"Rules\":\"acl ="
                        + " \\\"read\\\"\",\"Datacenters\":[\"dc1\",\"dc2\"]");
        agent.run("acl", "policy", "update", "-name=app", "-no-merge", "-valid-datacenter=dc3");
        assertThat(agent.lastRequest())
                .isEqualTo("PUT /v1/acl/policy/" + ID + " {\"ID\":\"" + ID
                        + "\",\"Name\":\"app\",\"Datacenters\":[\"dc3\"]}");
    }

    @Test
    void reportsTheResultOfADelete() {
        stubPolicies();
        agent.respond("DELETE /v1/acl/policy/" + ID, 500, "Delete operation not permitted");
        assertThat(agent.run("acl", "policy", "delete", "-name=app"))
                .isEqualTo(new CommandResult(
                        1,
                        "",
                        "Error deleting policy \"" + ID
                                + "\": Unexpected response code: 500 (Delete operation not permitted)\n"));
        agent.respond("DELETE /v1/acl/policy/" + ID, "true");
        assertThat(agent.run("acl", "policy", "delete", "-id=" + ID).out())
                .isEqualTo("Policy \"" + ID + "\" deleted successfully\n");
    }

    @Test
    void rejectsAnUnknownFormatBeforeWriting() {
        for (String command : new String[] {"create -name=a", "update -name=app"}) {
            assertThat(agent.run(("acl policy " + command + " -format=xml").split(" ")))
                    .isEqualTo(new CommandResult(1, "", "Unknown format: xml\n"));
        }
        assertThat(agent.requests()).isEmpty();
    }

    @Test
    void reportsUsageErrors() {
        assertThat(agent.run("acl", "policy", "create").error())
                .startsWith("Missing required '-name' flag\nUsage: praetor acl policy create -name NAME [options]\n");
        assertThat(agent.run("acl", "policy", "create", "-name=a", "-rules=@/none")
                        .error())
                .isEqualTo("Error loading rules: Failed to read file: open /none: no such file or directory\n");
        for (String command : new String[] {"read", "update", "delete"}) {
            assertThat(agent.run("acl", "policy", command))
                    .isEqualTo(new CommandResult(1, "", "Must specify either the -id or -name parameters\n"));
        }
        assertThat(agent.requests()).isEmpty();
    }
}
