package dev.praetor.cli.command;

import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ClientFlags;
import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.format.Help;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** {@code reload}: reloads the agent's configuration. */
public final class ReloadCommand implements Command {

    private final ClientFlags client = new ClientFlags();

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        CommandSetup.parse(arguments, client.flags(), terminal);
        ConsulClient agent = CommandSetup.connect(client, terminal);
        try {
            AgentResponse response =
                    agent.put(new Target("/v1/agent/reload"), new byte[0]).requireSuccess();
            String warning = response.headers().get("x-praetor-warning");
            if (warning != null) {
                terminal.error().println("Warning: " + warning);
            }
        } catch (ClientException e) {
            return terminal.fail("Error reloading: " + e.getMessage());
        }
        terminal.out().println("Configuration reload triggered");
        return 0;
    }

    @Override
    public String help() {
        return Help.of("""
            Usage: praetor reload

              Reloads the agent's configuration files and applies the reloadable settings. A
              warning lists any changed settings that require a restart.\
            """, client.flags(), new FlagSet());
    }
}
