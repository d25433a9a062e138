package dev.praetor.cli.command.acl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.cli.FakeAgent;
import dev.praetor.cli.FakeAgent.CommandResult;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which token fields {@code acl token update} keeps, appends to and replaces. */
class TokenUpdateCommandTest {

    private static final String PATH = " /v1/acl/token/dddddddd-0000-4000-8000-000000000001";

    private final FakeAgent agent = new FakeAgent();

    @BeforeEach
    void stubAToken() {
        agent.respond("GET" + PATH, """
            {"AccessorID":"dddddddd-0000-4000-8000-000000000001","SecretID":"s","Description":"one",
             "Policies":[{"ID":"p1","Name":"app"}],"Roles":[{"ID":"r1","Name":"dev"}],
             "ServiceIdentities":[{"ServiceName":"web"}],"NodeIdentities":[{"NodeName":"n","Datacenter":"dc1"}],
             "TemplatedPolicies":[{"TemplateName":"builtin/dns"}],"ExpirationTime":"2027-12-23T16:20:28Z"}
            """);
        agent.respond("PUT" + PATH, "{}");
        agent.respond("GET /v1/acl/roles", "[{\"ID\":\"r2-whole\"}]");
    }

    @AfterEach
    void close() {
        agent.close();
    }

    private CommandResult update(String... flags) {
        List<String> arguments =
                new ArrayList<>(List.of("acl", "token", "update", "-accessor-id=dddddddd-0000-4000-8000-000000000001"));
        arguments.addAll(List.of(flags));
        return agent.run(arguments.toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-meta",
                "-append-policy-name=x",
                "-append-role-id=r2",
                "-append-service-identity=api",
                "-append-node-identity=m:dc1",
                "-append-templated-policy=builtin/node -var=name:a",
                "-merge-policies -policy-name=x",
                "-merge-service-identities -service-identity=api"
            })
    void keepsEveryGrantWithoutAReplacingFlag(String flags) {
        assertThat(update(("-description=two " + flags).split(" ")).code()).isZero();
        assertThat(agent.lastRequest())
                .contains(
                        "\"Description\":\"two\"",
                        "\"Policies\":[{\"ID\":\"p1\",\"Name\":\"app\"}",
                        "\"Roles\":[{\"ID\":\"r1\",\"Name\":\"dev\"}",
                        "\"TemplatedPolicies\":[{\"TemplateName\":\"builtin/dns\"}",
                        "\"ServiceIdentities\":[{\"ServiceName\":\"web\"}",
                        "\"NodeName\":\"n\"",
                        "\"ExpirationTime\":\"2027-12-23T16:20:28Z\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-policy-name=app",
                "-role-id=r2",
                "-service-identity=api",
                "-node-identity=m:dc1",
                "-replace-templated-policy=builtin/dns",
                "-append-policy-name=x -role-name=dev"
            })
    void replacingFlagRemovesUnlistedIdentities(String flags) {
        assertThat(update(flags.split(" ")).code()).isZero();
        assertThat(agent.lastRequest())
                .contains("\"Name\":\"app\"", "builtin/dns")
                .doesNotContain("\"web\"", "\"NodeName\":\"n\"");
    }

    @Test
    void listsRemovedGrants() {
        agent.respond("PUT" + PATH, """
            {"Policies":[{"ID":"p1","Name":"app"}],"Roles":[{"ID":"r2","Name":"ops"}],
             "TemplatedPolicies":[{"TemplateName":"builtin/nomad-server"}]}
            """);
        assertThat(update("-policy-name=app", "-role-name=ops", "-replace-templated-policy=builtin/nomad-server")
                        .error())
                .isEqualTo("""
                    Removed role dev
                    Removed service identity web (Datacenters: all)
                    Removed node identity n (Datacenter: dc1)
                    Removed templated policy builtin/dns (Datacenters: all)
                    """);
    }

    @Test
    void addsOrReplaces() {
        update("-append-policy-name=x", "-role-id=r2", "-append-service-identity=api", "-node-identity=m:dc2");
        assertThat(agent.lastRequest())
                .contains(
                        "\"Policies\":[{\"ID\":\"p1\",\"Name\":\"app\"},{\"Name\":\"x\"}]",
                        "\"Roles\":[{\"ID\":\"r2-whole\"}]",
                        "\"ServiceIdentities\":[{\"ServiceName\":\"web\"},{\"ServiceName\":\"api\"}]")
                .doesNotContain("\"NodeName\":\"n\"");
        update("-append-templated-policy=builtin/node", "-var=name:a");
        assertThat(agent.lastRequest()).contains("builtin/dns", "builtin/node");
        update("-replace-templated-policy=builtin/node", "-var=name:a");
        assertThat(agent.lastRequest()).contains("builtin/node").doesNotContain("builtin/dns");
    }

    @Test
    void supportsDeprecatedMergeFlags() {
        assertThat(update("-merge-roles", "-role-id=r2", "-merge-node-identities")
                        .error())
                .isEqualTo("merge-roles is deprecated and will be removed in a future Consul version. Use"
                        + " `append-role-name` or `append-role-id` instead.\n");
        assertThat(agent.lastRequest())
                .contains("\"Roles\":[{\"ID\":\"r1\",\"Name\":\"dev\"},{\"ID\":\"r2-whole\"}]", "\"NodeName\":\"n\"");
    }

    @Test
    void rejectsReplaceCombinedWithAppend() {
        String[][] cases = {
            {
                "-policy-name=a -append-policy-id=b",
                "Cannot combine the use of policy-id/policy-name flags with append- variants. Either replace the list"
                        + " or append to it."
            },
            {
                "-service-identity=a -append-service-identity=b",
                "Cannot combine the use of service-identity flag with append-service-identity. Either replace the list"
                        + " or append to it."
            },
            {
                "-replace-templated-policy=a -append-templated-policy-file=b",
                "Cannot combine the use of -append-templated-policy flags with replace-templated-policy. Either"
                        + " replace the list or append to it."
            },
        };
        for (String[] testCase : cases) {
            assertThat(update(testCase[0].split(" "))).isEqualTo(new CommandResult(1, "", testCase[1] + "\n"));
        }
    }
}
