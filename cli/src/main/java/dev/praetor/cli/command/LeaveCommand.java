package dev.praetor.cli.command;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** {@code leave}: gracefully removes the agent from the cluster and stops it. */
public final class LeaveCommand implements Command {

    private final ScopedRequests requests = ScopedRequests.forAgent(new FlagSet());

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = requests.parse(arguments, terminal);
        if (!rest.isEmpty()) {
            terminal.error().println("Error found unexpected args: [" + String.join(" ", rest) + "]");
            terminal.out().println(help());
            return 1;
        }
        ConsulClient agent = requests.connect(terminal);
        try {
            agent.put(requests.read("/v1/agent/leave", terminal)).requireSuccess();
        } catch (ClientException e) {
            return terminal.fail("Error leaving: " + e.getMessage());
        }
        terminal.out().println("Graceful leave complete");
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
