package dev.praetor.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.cli.FakeAgent;
import dev.praetor.cli.FakeAgent.CommandResult;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LeaveCommandTest {

    private final FakeAgent agent = new FakeAgent().respond("PUT /v1/agent/leave", "");

    @AfterEach
    void close() {
        agent.close();
    }

    @Test
    void restartDoesNotMakeAnOlderAgentLeave() {
        assertThat(agent.run("leave", "-restart"))
                .isEqualTo(new CommandResult(
                        1,
                        "",
                        "Error restarting: the agent does not support the feature \"restarts\". It runs Consul or an"
                                + " older Praetor release\n"));
        assertThat(agent.requests()).containsExactly("PUT /v1/praetor/restart");
    }
}
