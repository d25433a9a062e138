package dev.praetor.cli.command;

import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** {@code reload}: reloads the agent's configuration. */
public final class ReloadCommand implements Command {

    private final ScopedRequests requests = ScopedRequests.forAgent(new FlagSet());

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        requests.parse(arguments, terminal);
        ConsulClient agent = requests.connect(terminal);
        try {
            AgentResponse response = agent.put(new Target("/v1/agent/reload")).requireSuccess();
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
        return requests.help("""
            Usage: praetor reload

              Reloads the agent's configuration files and applies the reloadable settings. A
              warning lists any changed settings that require a restart.\
            """);
    }
}
