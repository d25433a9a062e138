package dev.praetor.cli.command.acl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.cli.FakeAgent;
import dev.praetor.cli.FakeAgent.CommandResult;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests {@code acl role}. The expected output and requests are those of Consul 1.21.4. */
class RoleCommandsTest {

    private static final String ID = "aa9fbf39-0000-4000-8000-000000000001";
    private static final String ROLE = "{\"ID\":\"" + ID + "\",\"Name\":\"dev\",\"Description\":\"devs\","
            + "\"Policies\":[{\"ID\":\"p1\",\"Name\":\"app\"}],\"ServiceIdentities\":[{\"ServiceName\":\"web\"},"
            + "{\"ServiceName\":\"api\"}],\"Hash\":\"AP8=\",\"CreateIndex\":3,\"ModifyIndex\":4}";

    private final FakeAgent agent = new FakeAgent();

    @BeforeEach
    void stubARole() {
        agent.respond("PUT /v1/acl/role", ROLE);
        agent.respond("PUT /v1/acl/role/" + ID, ROLE);
        agent.respond("GET /v1/acl/role/" + ID, ROLE);
        agent.respond("GET /v1/acl/role/name/dev", ROLE);
        agent.respond("GET /v1/acl/roles", "[" + ROLE + "]");
        agent.respond("DELETE /v1/acl/role/" + ID, "true");
    }

    @AfterEach
    void close() {
        agent.close();
    }

    @Test
    void createsReadsListsAndDeletes() {
        String expected = """
            ID:           %s
            Name:         dev
            Description:  devs
            Policies:
               p1 - app
            Service Identities:
               web (Datacenters: all)
               api (Datacenters: all)

            """.formatted(ID);
        assertThat(agent.run("acl", "role", "create", "-name=dev", "-policy-name=app"))
                .isEqualTo(new CommandResult(0, expected, ""));
        assertThat(agent.run("acl", "role", "read", "-name=dev").out()).isEqualTo(expected);
        assertThat(agent.run("acl", "role", "read", "-id=aa").out()).isEqualTo(expected);
        assertThat(agent.run("acl", "role", "list", "-meta").out()).isEqualTo("""
            dev:
               ID:           %s
               Description:  devs
               Hash:         00ff
               Create Index: 3
               Modify Index: 4
               Policies:
                  p1 - app
               Service Identities:
                  web (Datacenters: all)
                  api (Datacenters: all)

            """.formatted(ID));
        assertThat(agent.run("acl", "role", "delete", "-name=dev").out())
                .isEqualTo("Role \"" + ID + "\" deleted successfully\n");
    }

    @Test
    void updateAddsPoliciesAndReplacesMatchingIdentities() {
        agent.run("acl", "role", "update", "-id=aa", "-policy-name=x", "-service-identity=web:dc1");
        assertThat(agent.lastRequest())
                .contains("\"Policies\":[{\"ID\":\"p1\",\"Name\":\"app\"},{\"Name\":\"x\"}]", "\"dc1\"")
                .containsOnlyOnce("\"web\"");
        agent.run("acl", "role", "update", "-id=aa", "-no-merge", "-name=dev", "-node-identity=n:dc1");
        assertThat(agent.lastRequest()).doesNotContain("app", "web", "devs").contains("\"Name\":\"dev\"");
    }

    @Test
    void printsNothingForAnEmptyList() {
        agent.respond("GET /v1/acl/roles", "[]");
        assertThat(agent.run("acl", "role", "list")).isEqualTo(new CommandResult(0, "", ""));
        assertThat(agent.run("acl", "role", "list", "-format=json").out()).isEqualTo("[]\n");
    }

    @Test
    void reportsErrors() {
        String unknown = "bbbbbbbb-0000-4000-8000-000000000001";
        String[][] cases = {
            {
                "create -name=x",
                "Cannot create a role without specifying -policy-name, -policy-id, -service-identity,"
                        + " -node-identity, -templated-policy-file or -templated-policy at least once"
            },
            {"read", "Must specify either the -id or -name parameters"},
            {"read -name=no", "Role not found with name \"no\""},
            {"read -id=" + unknown, "Role not found with ID \"" + unknown + "\""},
            {"update", "Cannot update a role without specifying the -id parameter"},
            {"update -id=" + unknown, "Role not found with ID \"" + unknown + "\""},
            {"delete", "Must specify the -id or -name parameters"},
            {"delete -name=no", "Error determining role ID: No such role with name no"},
        };
        for (String[] testCase : cases) {
            assertThat(agent.run(("acl role " + testCase[0]).split(" ")))
                    .isEqualTo(new CommandResult(1, "", testCase[1] + "\n"));
        }
    }
}
