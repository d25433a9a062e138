package dev.praetor.cli.command;

import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.PraetorFeatures;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** {@code leave}: gracefully removes the agent from the cluster and stops it. */
public final class LeaveCommand implements Command {

    private final FlagSet flags = new FlagSet();
    private final Setting<Boolean> restart = flags.bool(
            "restart",
            "Stops the agent for a planned restart instead of leaving. A client agent's node, services and sessions"
                    + " stay for 30 seconds, in which you or a service manager must start it again.");
    private final ScopedRequests requests = ScopedRequests.forAgent(flags);

    public LeaveCommand() {
        flags.extensions("restart");
    }

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = requests.parse(arguments, terminal);
        if (!rest.isEmpty()) {
            terminal.error().println("Error found unexpected args: [" + String.join(" ", rest) + "]");
            terminal.out().println(help());
            return 1;
        }
        ConsulClient agent = requests.connect(terminal);
        if (restart.get()) {
            return restart(agent, terminal);
        }
        try {
            agent.put(requests.read("/v1/agent/leave", terminal)).requireSuccess();
        } catch (ClientException e) {
            return terminal.fail("Error leaving: " + e.getMessage());
        }
        terminal.out().println("Graceful leave complete");
        return 0;
    }

    private static int restart(ConsulClient agent, Terminal terminal) {
        try {
            AgentResponse response = agent.put(new Target("/v1/praetor/restart"));
            if (response.status() == 404) {
                throw PraetorFeatures.unsupported("restarts");
            }
            ReloadCommand.warn(response.requireSuccess(), terminal);
        } catch (ClientException e) {
            return terminal.fail("Error restarting: " + e.getMessage());
        }
        terminal.out().println("The agent is stopping for a restart");
        return 0;
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor leave [options]

              Gracefully removes the agent from the cluster and stops it. Other members mark
              it as left instead of failed.\
            """);
    }
}
