package dev.praetor.cli.command.acl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.cli.FakeAgent;
import dev.praetor.cli.FakeAgent.CommandResult;
import dev.praetor.cli.fixture.Run;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code acl bootstrap}, {@code set-agent-token} and {@code templated-policy} against the behavior of Consul
 * 1.21.4.
 */
class AclSetupCommandsTest {

    private final FakeAgent agent = new FakeAgent();

    @AfterEach
    void close() {
        agent.close();
    }

    @Test
    void bootstrapsWithAProvidedSecret() {
        agent.respond("PUT /v1/acl/bootstrap", "{\"SecretID\":\"s\"}");
        Run run = Run.withInput(agent.address(), " abc\r\n", "acl", "bootstrap", "-");
        assertThat(run.out()).contains("\nSecretID:         s\n");
        assertThat(agent.lastRequest()).isEqualTo("PUT /v1/acl/bootstrap {\"BootstrapSecret\":\"abc\"}");
        assertThat(agent.run("acl", "bootstrap", "/none").error())
                .isEqualTo(
                        "Error reading provided token: Failed to read file: open /none: no such file or directory\n");
        assertThat(agent.run("acl", "bootstrap", "a", "b").error())
                .isEqualTo("This command takes up to one argument\n");
    }

    @Test
    void rejectsAnUnknownFormatBeforeBootstrapping() {
        assertThat(agent.run("acl", "bootstrap", "-format=xml"))
                .isEqualTo(new CommandResult(1, "", "Unknown format: xml\n"));
        assertThat(agent.requests()).isEmpty();
    }

    @Test
    void setsAgentTokens() {
        agent.respond("PUT /v1/agent/token/agent_recovery", "");
        assertThat(agent.run("acl", "set-agent-token", "recovery", "secret"))
                .isEqualTo(new CommandResult(0, "ACL token \"recovery\" set successfully\n", ""));
        assertThat(agent.lastRequest()).isEqualTo("PUT /v1/agent/token/agent_recovery {\"Token\":\"secret\"}");
        CommandResult rejected = agent.run("acl", "set-agent-token", "dns", "secret");
        assertThat(rejected.error()).startsWith("Failed to set ACL token \"dns\": Unexpected response code: 404 (");
        for (String legacyType : new String[] {"master", "agent_master", "agent_recovery", ""}) {
            assertThat(agent.run("acl", "set-agent-token", legacyType, "secret"))
                    .isEqualTo(new CommandResult(1, "", "Unknown token type\n"));
        }
        assertThat(agent.run("acl", "set-agent-token", "agent").error()).isEqualTo("Error! Missing TOKEN argument\n");
    }

    @Test
    void listsAndReadsTemplatedPolicies() {
        agent.respond(
                "GET /v1/acl/templated-policies",
                "{\"builtin/service\":{\"Template\":\"t\"},\"builtin/dns\":{\"TemplateName\":\"builtin/dns\"}}");
        agent.respond(
                "GET /v1/acl/templated-policy/name/builtin/service",
                "{\"TemplateName\":\"builtin/service\",\"Description\":\"d\",\"Schema\":\"{}\",\"Template\":\"\\nt\"}");
        assertThat(agent.run("acl", "templated-policy", "list").out()).isEqualTo("builtin/dns\nbuiltin/service\n\n");
        assertThat(agent.run("acl", "templated-policy", "list", "-format=xml").error())
                .isEqualTo("unknown format: \"xml\"\n");
        assertThat(agent.run("acl", "templated-policy", "read", "-name=builtin/service", "-meta")
                        .out())
                .isEqualTo("""
                    Name:            builtin/service
                    Description:     d
                    Input variables:
                    	Name: String - Required - The name of the service.
                    Example usage:
                    	consul acl token create -templated-policy builtin/service -var name:api
                    Schema:
                    {}

                    Raw Template:

                    t

                    """);
    }

    @Test
    void previewsATemplatedPolicy() {
        agent.respond("POST /v1/acl/templated-policy/preview/builtin/service", "{\"Rules\":\"r\"}");
        assertThat(agent.run("acl", "templated-policy", "preview", "-name=builtin/service", "-var=name:web")
                        .out())
                .endsWith("\nRules:\nr\n");
        assertThat(agent.lastRequest()).endsWith("/builtin/service {\"Name\":\"web\"}");
    }
}
