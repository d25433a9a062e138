package dev.praetor.server.replication;

import static dev.praetor.server.TestEntries.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.server.TestEntries;
import dev.praetor.state.command.Command;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ConfigEntryPlanTest {

    @Test
    void aChangeThatOnlyTheNewChainRulesAcceptKeepsItsPlace() {
        ConfigEntry resolver = entry("service-resolver", "db", TestEntries.SUBSET_TO_PEER);
        ConfigEntry deny = entry("service-intentions", "db", "'Sources': [{'Name': 'web', 'Action': 'deny'}]");

        List<Command> commands = ConfigEntryPlan.commands(TestEntries.stateWith(), List.of(), List.of(resolver, deny));

        assertThat(commands)
                .extracting(command -> ((ConfigEntryRequest) command.request()).entry())
                .containsExactly(resolver, deny);
    }
}
