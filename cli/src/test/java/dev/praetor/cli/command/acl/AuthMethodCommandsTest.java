package dev.praetor.cli.command.acl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.cli.FakeAgent;
import dev.praetor.cli.FakeAgent.CommandResult;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code acl auth-method} and {@code acl binding-rule}. The expected output and requests are those of Consul
 * 1.21.4.
 */
class AuthMethodCommandsTest {

    private static final String RULE_ID = "43cb72df-0000-4000-8000-000000000001";

    private final FakeAgent agent = new FakeAgent();

    @BeforeEach
    void stubAMethodAndARule() {
        String method = """
            {"Name":"k","Type":"kubernetes","DisplayName":"K","MaxTokenTTL":"10m0s","Config":{"Host":"h","CACert":"c"},
             "CreateIndex":3,"ModifyIndex":4}\
            """;
        agent.respond("GET /v1/acl/auth-method/k", method);
        agent.respond("PUT /v1/acl/auth-method/k", method);
        agent.respond("PUT /v1/acl/auth-method", method);
        agent.respond("GET /v1/acl/auth-methods", "[" + method + "]");
        String rule = "{\"ID\":\"" + RULE_ID + "\",\"AuthMethod\":\"k\",\"BindType\":\"role\",\"BindName\":\"dev\","
                + "\"Selector\":\"a==b\"}";
        agent.respond("GET /v1/acl/binding-rule/" + RULE_ID, rule);
        agent.respond("PUT /v1/acl/binding-rule/" + RULE_ID, rule);
        agent.respond("PUT /v1/acl/binding-rule", rule);
        agent.respond("GET /v1/acl/binding-rules", "[" + rule + "]");
    }

    @AfterEach
    void close() {
        agent.close();
    }

    @Test
    void showsMethods() {
        assertThat(agent.run("acl", "auth-method", "read", "-name=k", "-meta").out())
                .isEqualTo("""
                    Name:          k
                    Type:          kubernetes
                    DisplayName:   K
                    Description:\s\s\s
                    MaxTokenTTL:   10m0s
                    Create Index:  3
                    Modify Index:  4
                    Config:
                    {
                      "Host": "h",
                      "CACert": "c"
                    }
                    """);
        assertThat(agent.run("acl", "auth-method", "list").out())
                .isEqualTo("k:\n   Type:         kubernetes\n   DisplayName:  K\n   Description:  \n\n");
        assertThat(agent.run("acl", "auth-method", "list", "-format=json").out())
                .contains("\"MaxTokenTTL\": \"10m0s\",\n        \"Name\": \"k\"")
                .doesNotContain("Config");
    }

    @Test
    void createsMethodsFromAConfigOrFromFlags() {
        agent.run(
                "acl",
                "auth-method",
                "create",
                "-name=j",
                "-type=jwt",
                "-config={\"A\":[1.5e3]}",
                "-max-token-ttl=90s");
        assertThat(agent.lastRequest())
                .isEqualTo("PUT /v1/acl/auth-method {\"Name\":\"j\",\"Type\":\"jwt\",\"MaxTokenTTL\":\"1m30s\","
                        + "\"Config\":{\"A\":[1.5e3]}}");
        agent.run(
                "acl",
                "auth-method",
                "create",
                "-name=k",
                "-type=kubernetes",
                "-kubernetes-host=h",
                "-kubernetes-ca-cert=c",
                "-kubernetes-service-account-jwt=j");
        assertThat(agent.lastRequest()).contains("{\"Host\":\"h\",\"CACert\":\"c\",\"ServiceAccountJWT\":\"j\"}");
    }

    @Test
    void updatesOneFieldOfAMethod() {
        agent.run("acl", "auth-method", "update", "-name=k", "-kubernetes-host=other");
        assertThat(agent.lastRequest()).contains("\"DisplayName\":\"K\"", "{\"Host\":\"other\",\"CACert\":\"c\"}");
        assertThat(agent.run("acl", "auth-method", "update", "-name=k", "-no-merge")
                        .error())
                .isEqualTo("Missing required '-kubernetes-host' flag\n");
    }

    @Test
    void keepsTheTypeOfARuleUnlessAnotherIsGiven() {
        agent.run("acl", "binding-rule", "update", "-id=43", "-description=d");
        assertThat(agent.lastRequest())
                .contains("\"BindType\":\"role\"", "\"Selector\":\"a==b\"", "\"Description\":\"d\"");
        agent.run("acl", "binding-rule", "update", "-id=43", "-bind-type=service", "-selector=");
        assertThat(agent.lastRequest()).contains("\"BindType\":\"service\"", "\"Selector\":\"\"");
        agent.run("acl", "binding-rule", "update", "-id=43", "-no-merge", "-bind-name=x");
        assertThat(agent.lastRequest())
                .contains("\"BindType\":\"service\"", "\"AuthMethod\":\"k\"")
                .doesNotContain("Selector");
    }

    @Test
    void showsRules() {
        String expected = """
            ID:           %s
            AuthMethod:   k
            Description:\s\s
            BindType:     role
            BindName:     dev
            Selector:     a==b

            """.formatted(RULE_ID);
        assertThat(agent.run("acl", "binding-rule", "read", "-id=43").out()).isEqualTo(expected);
        assertThat(agent.run("acl", "binding-rule", "create", "-method=k", "-bind-name=dev")
                        .out())
                .isEqualTo(expected);
        agent.run("acl", "binding-rule", "list", "-method=k");
        assertThat(agent.lastRequest()).isEqualTo("GET /v1/acl/binding-rules?authmethod=k");
    }

    @Test
    void reportsErrors() {
        String[][] cases = {
            {
                "auth-method create -name=a -type=t -config=x",
                "Error parsing JSON configuration file: invalid character 'x' looking for beginning of value (line 1,"
                        + " column 1)"
            },
            {
                "auth-method create -name=a -type=t -config=[1]",
                "Error parsing JSON configuration file: json: cannot unmarshal array into Go value of type"
                        + " map[string]interface {}"
            },
            {
                "auth-method create -name=a -type=t -config={} -kubernetes-host=h",
                "Cannot use command line arguments with '-config' flags"
            },
            {"auth-method create -name=a -type=kubernetes", "Missing required '-kubernetes-host' flag"},
            {"auth-method read -name=x", "Auth method not found with name \"x\""},
            {"auth-method delete", "Must specify the -name parameter"},
            {"binding-rule read", "Must specify the -id parameter."},
            {"binding-rule delete", "Must specify the -id parameter"},
            {
                "binding-rule read -id=x",
                "Error determining binding rule ID: no such rule ID with prefix: x: ACL not found"
            },
        };
        for (String[] testCase : cases) {
            assertThat(agent.run(("acl " + testCase[0]).split(" ")))
                    .isEqualTo(new CommandResult(1, "", testCase[1] + "\n"));
        }
        assertThat(agent.run("acl", "binding-rule", "create", "-method=k").error())
                .startsWith("Missing required '-bind-name' flag\nUsage: praetor acl binding-rule create [options]\n");
    }
}
