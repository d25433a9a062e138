package dev.praetor.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.cli.FakeAgent;
import dev.praetor.cli.FakeAgent.CommandResult;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** cli.md section 2.2, row {@code event}. The expected requests and messages are those of Consul 1.21.4. */
class EventCommandTest {

    private final FakeAgent agent = new FakeAgent().respond("GET /v1/agent/self", "{}");

    @AfterEach
    void close() {
        agent.close();
    }

    @Test
    void checksTheAgentThenFires() {
        agent.respond("PUT /v1/event/fire/a%2Fb%25c", "{\"ID\":\"x1\"}");
        assertThat(agent.run("event", "-name=a/b%c", "-node=.*", "-service=s", "-tag=t", "pay load"))
                .isEqualTo(new CommandResult(0, "Event ID: x1\n", ""));
        assertThat(agent.requests())
                .containsExactly(
                        "GET /v1/agent/self", "PUT /v1/event/fire/a%2Fb%25c?node=.%2A&service=s&tag=t pay load");
    }

    @Test
    void sendsAnEmptyBodyWithoutAPayload() {
        agent.respond("PUT /v1/event/fire/x", "{\"ID\":\"x1\"}");
        assertThat(agent.run("event", "-name=x").code()).isZero();
        assertThat(agent.lastRequest()).isEqualTo("PUT /v1/event/fire/x");
    }

    @Test
    void distinguishesARejectedEventFromAnAgentError() {
        assertThat(agent.respond("PUT /v1/event/fire/x", 500, "too large\n").run("event", "-name=x"))
                .isEqualTo(new CommandResult(1, "", "Error firing event: Unexpected response code: 500 (too large)\n"));
        assertThat(agent.respond("GET /v1/agent/self", 403, "no").run("event", "-name=x"))
                .isEqualTo(
                        new CommandResult(1, "", "Error querying Consul agent: Unexpected response code: 403 (no)\n"));
    }

    @Test
    void rejectsInvalidFilterRegexps() {
        String[][] cases = {
            {"[", "missing closing ]: `[`"},
            {"(", "missing closing ): `(`"},
            {")", "unexpected ): `)`"},
            {"*", "missing argument to repetition operator: `*`"},
            {"a**", "invalid nested repetition operator: `**`"},
            {"a{2,1}", "invalid repeat count: `{2,1}`"},
            {"[z-a]", "invalid character class range: `z-a`"},
            {"(?!a)", "invalid or unsupported Perl syntax: `(?!`"},
            {"\\", "trailing backslash at end of expression: ``"},
        };
        for (String[] testCase : cases) {
            for (String kind : new String[] {"node", "service", "tag"}) {
                assertThat(agent.run("event", "-name=x", "-" + kind + "=" + testCase[0]))
                        .isEqualTo(new CommandResult(
                                1,
                                "",
                                "Failed to compile " + kind + " filter regexp: error parsing regexp: " + testCase[1]
                                        + "\n"));
            }
        }
        assertThat(agent.requests()).isEmpty();
    }

    @Test
    void reportsUsageErrors() {
        assertThat(agent.run("event", "payload").error())
                .startsWith("Event name must be specified\n\nUsage: praetor event [options] [payload]\n");
        assertThat(agent.run("event", "-name=x", "a", "b").error())
                .startsWith("Too many command line arguments.\n\nUsage: praetor event [options] [payload]\n");
        assertThat(agent.run("event", "-name=x", "-tag=t"))
                .isEqualTo(new CommandResult(1, "", "Cannot provide tag filter without service filter.\n"));
        assertThat(agent.run("event", "-name=x", "-datacenter=d").error())
                .startsWith("flag provided but not defined: -datacenter\nUsage:\n  -ca-file value\n");
        assertThat(agent.requests()).isEmpty();
    }
}
