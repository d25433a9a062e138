package dev.praetor.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.cli.FakeAgent;
import dev.praetor.cli.FakeAgent.CommandResult;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReloadCommandTest {

    private static final String ADOPT = "PUT /v1/praetor/settings/adopt";

    private final FakeAgent agent = new FakeAgent().respond("PUT /v1/agent/reload", "");

    @AfterEach
    void close() {
        agent.close();
    }

    @Test
    void adoptListsTheChangesAndTheReloadsWarning() {
        agent.withHeader("X-Praetor-Warning", "restart needed").respond(ADOPT, """
            [{"Name": "a", "Before": "", "After": "1"}, {"Name": "b", "Before": "1", "After": "2"},
             {"Name": "c", "Before": "1", "After": ""}, {"Name": "d", "Before": "hidden", "After": "hidden"}]
            """);

        assertThat(agent.run("reload", "-adopt")).isEqualTo(new CommandResult(0, """
            Configuration reloaded. The cluster now uses this server's settings:
              a: added (1)
              b: changed from 1 to 2
              c: removed (was 1)
              d: changed (hidden)
            """, "Warning: restart needed\n"));
    }

    @Test
    void adoptFailsWithoutReloadingAnAgentThatLacksIt() {
        assertThat(agent.run("reload", "-adopt"))
                .isEqualTo(new CommandResult(
                        1,
                        "",
                        "Error reloading: the agent does not support the feature \"settings-adopt\". It runs Consul or"
                                + " an older Praetor release\n"));
        assertThat(agent.requests()).containsExactly(ADOPT);
    }
}
