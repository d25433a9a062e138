package dev.praetor.cli.command.acl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.cli.FakeAgent;
import dev.praetor.cli.FakeAgent.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the {@code acl token} commands other than {@code update}. The expected output and requests are those of Consul
 * 1.21.4.
 */
class TokenCommandsTest {

    private static final String ID = "dddddddd-0000-4000-8000-000000000001";
    private static final String TOKEN = """
        {"AccessorID":"dddddddd-0000-4000-8000-000000000001","SecretID":"dddddddd-0000-4000-8000-000000000002",
         "Description":"one","Policies":[{"ID":"p1","Name":"app"}],"Roles":[{"ID":"r1","Name":"dev"}],
         "ServiceIdentities":[{"ServiceName":"web"},{"ServiceName":"api","Datacenters":["dc1","dc2"]}],
         "NodeIdentities":[{"NodeName":"n","Datacenter":"dc1"}],
         "TemplatedPolicies":[{"TemplateID":"3","TemplateName":"builtin/service","TemplateVariables":{"name":"tp"}}],
         "Local":true,"AuthMethod":"jwt","CreateTime":"2026-12-23T16:20:28.5Z","Hash":"AP8=","CreateIndex":7,"ModifyIndex":8}
        """;
    private static final String EXPECTED_OUTPUT = """
        AccessorID:       dddddddd-0000-4000-8000-000000000001
        SecretID:         dddddddd-0000-4000-8000-000000000002
        Description:      one
        Local:            true
        Auth Method:      jwt (Namespace: )
        Create Time:      2026-12-23 16:20:28.5 +0000 UTC
        Policies:
           p1 - app
        Roles:
           r1 - dev
        Service Identities:
           web (Datacenters: all)
           api (Datacenters: dc1, dc2)
        Node Identities:
           n (Datacenter: dc1)
        Templated Policies:
           builtin/service
              Name: tp
              Datacenters: all

        """;

    private final FakeAgent agent = new FakeAgent();

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        agent.close();
    }

    @Test
    void createsATokenWithEveryOption() {
        agent.respond("PUT /v1/acl/token", TOKEN);
        agent.respond("GET /v1/acl/policies", "[{\"ID\":\"p1-whole\"}]");
        assertThat(agent.run(
                        "acl",
                        "token",
                        "create",
                        "-accessor=a",
                        "-secret=s",
                        "-description=one",
                        "-local",
                        "-expires-ttl=90m",
                        "-policy-id=p1",
                        "-policy-name=app",
                        "-role-name=dev",
                        "-service-identity=web",
                        "-service-identity=api:dc1,dc2",
                        "-node-identity=n:dc1",
                        "-templated-policy=builtin/service",
                        "-var=name:tp"))
                .isEqualTo(new CommandResult(0, EXPECTED_OUTPUT, ""));
        assertThat(agent.lastRequest())
                .startsWith("PUT /v1/acl/token"
                        + " {\"AccessorID\":\"a\",\"SecretID\":\"s\",\"Description\":\"one\",\"Local\":true,"
                        + "\"ExpirationTTL\":5400000000000,")
                .contains(
                        "\"Policies\":[{\"Name\":\"app\"},{\"ID\":\"p1-whole\"}]",
                        "\"Roles\":[{\"Name\":\"dev\"}]",
                        "\"api\"",
                        "[\"dc1\",\"dc2\"]",
                        "\"TemplateVariables\":{\"Name\":\"tp\"}");
    }

    @Test
    void readsTemplatedPoliciesFromAFile() throws IOException {
        agent.respond("PUT /v1/acl/token", TOKEN);
        Path file = Files.writeString(directory.resolve("t.hcl"), """
            TemplatedPolicy "builtin/service" { Name = "api" }
            TemplatedPolicy "builtin/service" { name = 5 }
            TemplatedPolicy "builtin/dns" {}
            """);
        assertThat(agent.run("acl", "token", "create", "-templated-policy-file=" + file)
                        .code())
                .isZero();
        assertThat(agent.lastRequest().split("\"TemplateName\"", -1)).hasSize(4);
        assertThat(agent.lastRequest()).contains("{\"Name\":\"api\"}", "{\"Name\":\"5\"}", "{\"Name\":\"\"}");
    }

    @Test
    void rejectsInvalidTemplatedPolicyFiles() throws IOException {
        String[][] cases = {
            {"", "%s contains no TemplatedPolicy \"NAME\" { … } block"},
            {"templated_policy \"builtin/dns\" {}", "%s contains no TemplatedPolicy \"NAME\" { … } block"},
            {
                "TemplatedPolicy \"builtin/service\" { Name = true }",
                "TemplatedPolicy \"builtin/service\": Name must be a string"
            },
            {"TemplatedPolicy \"builtin/dns\" {", "At 1:33: object expected closing RBRACE got: EOF"},
        };
        for (String[] testCase : cases) {
            Path file = Files.writeString(directory.resolve("t.hcl"), testCase[0]);
            assertThat(agent.run("acl", "token", "create", "-templated-policy-file=" + file))
                    .isEqualTo(new CommandResult(1, "", testCase[1].formatted(file) + "\n"));
        }
        assertThat(agent.requests()).isEmpty();
    }

    @Test
    void readsByIdByPrefixAndWithSelf() {
        agent.respond("GET /v1/acl/tokens", "[" + TOKEN + "]");
        agent.respond("GET /v1/acl/token/" + ID, TOKEN);
        agent.respond("GET /v1/acl/token/self", TOKEN);
        agent.respond("GET /v1/acl/token/00000000-0000-0000-0000-000000000002", TOKEN);
        assertThat(agent.run("acl", "token", "read", "-accessor-id=dd").out()).isEqualTo(EXPECTED_OUTPUT);
        assertThat(agent.run("acl", "token", "read", "-self").out()).isEqualTo(EXPECTED_OUTPUT);
        assertThat(agent.run("acl", "token", "read", "-accessor-id=anonymous").out())
                .isEqualTo(EXPECTED_OUTPUT);
        assertThat(agent.run("acl", "token", "read", "-id=" + ID))
                .isEqualTo(new CommandResult(
                        0, EXPECTED_OUTPUT, "Use the -accessor-id parameter to specify token by Accessor ID\n"));
        assertThat(agent.run("acl", "token", "list").out()).isEqualTo(EXPECTED_OUTPUT);
        assertThat(agent.run("acl", "token", "read", "-accessor-id=dd", "-meta").out())
                .contains("UTC\nHash:             00ff\nCreate Index:     7\nModify Index:     8\nPolicies:\n");
    }

    @Test
    void omitsEmptyFieldsFromJson() {
        agent.respond("GET /v1/acl/token/self", "{\"AccessorID\":\"a\",\"Policies\":[],\"Hash\":null,\"Rules\":\"x\"}");
        assertThat(agent.run("acl", "token", "read", "-self", "-format=json").out())
                .isEqualTo("""
                    {
                        "CreateIndex": 0,
                        "ModifyIndex": 0,
                        "AccessorID": "a",
                        "SecretID": "",
                        "Description": "",
                        "Local": false,
                        "CreateTime": "0001-01-01T00:00:00Z"
                    }
                    """);
    }

    @Test
    void showsAllRulesOfAToken() {
        String web = "\\nservice \\\"web\\\" {\\n\\tpolicy = \\\"write\\\"\\n}\\nservice \\\"web-sidecar-proxy\\\" {}";
        String proxy = "\\nservice \\\"web-sidecar-proxy\\\" {}\\nservice \\\"web-sidecar-proxy-sidecar-proxy\\\" {}";
        String description = "\"Description\":\"synthetic policy generated from templated policy: builtin/service\"";
        agent.respond("GET /v1/acl/token/" + ID, """
            {"AccessorID":"a","Policies":[{"ID":"p1","Name":"app"}],
             "ServiceIdentities":[{"ServiceName":"web-sidecar-proxy"},{"ServiceName":"web"}],
             "Roles":[{"ID":"r1","Name":"dev"}],"CreateTime":"2026-12-23T16:20:28Z",
             "ExpandedPolicies":[{"ID":"p1","Name":"app","Description":"d","Rules":"a {\\n}"},{%s,"Rules":"%s"},{%s,"Rules":"%s"}],
             "ExpandedRoles":[{"ID":"r1","Name":"dev","Policies":[{"ID":"p1","Name":"app"}]}],
             "AgentACLDefaultPolicy":"deny","AgentACLDownPolicy":"extend-cache","ResolvedByAgent":"n1"}
            """.formatted(description, web, description, proxy));
        CommandResult result = agent.run("acl", "token", "read", "-expanded", "-accessor-id=" + ID);
        assertThat(agent.lastRequest()).isEqualTo("GET /v1/acl/token/" + ID + "?expanded=true");
        assertThat(result.out()).contains("""
            Policies:
            	Policy Name: app
            		ID: p1
            		Description: d
            		Rules:
            			a {
            			}

            Service Identities:
            	Name: web-sidecar-proxy (Datacenters: all)
            		Description: synthetic policy generated from templated policy: builtin/service
            		Rules:
            			service "web-sidecar-proxy" {}
            			service "web-sidecar-proxy-sidecar-proxy" {}

            	Name: web (Datacenters: all)
            		Description: synthetic policy generated from templated policy: builtin/service
            		Rules:
            			service "web" {
            				policy = "write"
            			}
            			service "web-sidecar-proxy" {}

            Roles:
            	Role Name: dev
            		ID: r1
            		Description:\s
            		Policies:
            			Policy Name: app
            """, "Resolved By Agent: \"n1\"\n\nDefault Policy: deny\n");
    }

    @Test
    void clonesAndDeletes() {
        agent.respond("PUT /v1/acl/token/" + ID + "/clone", TOKEN);
        agent.respond("DELETE /v1/acl/token/" + ID, "true");
        assertThat(agent.run("acl", "token", "clone", "-accessor-id=" + ID, "-description=c")
                        .out())
                .isEqualTo(EXPECTED_OUTPUT);
        assertThat(agent.lastRequest()).endsWith("/clone {\"Description\":\"c\"}");
        assertThat(agent.run("acl", "token", "delete", "-id=" + ID))
                .isEqualTo(new CommandResult(
                        0,
                        "Token \"" + ID + "\" deleted successfully\n",
                        "Use the -accessor-id parameter to specify token by Accessor ID.\n"));
    }

    @Test
    void reportsUsageErrors() {
        String[][] cases = {
            {
                "create",
                "Cannot create a token without specifying -policy-name, -policy-id, -role-name, -role-id,"
                        + " -service-identity, -node-identity, -templated-policy, or -templated-policy-file at least once"
            },
            {"create -node-identity=n", "Malformed -node-identity argument: \"n\""},
            {"create -service-identity=a:b:c", "Malformed -service-identity argument: \"a:b:c\""},
            {"create -templated-policy=t -var=x", "malformed -var argument: \"x\", expecting VariableName:Value"},
            {"read", "Must specify the -accessor-id parameter"},
            {
                "read -self -expanded",
                "Cannot use both -expanded and -self. Instead, use -expanded and -accessor-id=<accessor id>."
            },
            {"delete", "Must specify the -accessor-id parameter"},
            {"clone", "Cannot update a token without specifying the -accessor-id parameter"},
        };
        for (String[] testCase : cases) {
            assertThat(agent.run(("acl token " + testCase[0]).split(" ")))
                    .isEqualTo(new CommandResult(1, "", testCase[1] + "\n"));
        }
        assertThat(agent.requests()).isEmpty();
    }
}
