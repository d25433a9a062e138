package dev.praetor.cli.command;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ClientFlags;
import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.ScopeFlags;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.format.Help;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** {@code leave}: gracefully removes the agent from the cluster and stops it. */
public final class LeaveCommand implements Command {

    private final ClientFlags client = new ClientFlags();

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = CommandSetup.parse(arguments, client.flags(), terminal);
        if (!rest.isEmpty()) {
            terminal.error().println("Error found unexpected args: [" + String.join(" ", rest) + "]");
            terminal.out().println(help());
            return 1;
        }
        ConsulClient agent = CommandSetup.connect(client, terminal);
        try {
            agent.put(new ScopeFlags(true).applyScopeAndStale(new Target("/v1/agent/leave"), terminal), new byte[0])
                    .requireSuccess();
        } catch (ClientException e) {
            return terminal.fail("Error leaving: " + e.getMessage());
        }
        terminal.out().println("Graceful leave complete");
        return 0;
    }

    @Override
    public String help() {
        return Help.of("""
            Usage: praetor leave [options]

              Gracefully removes the agent from the cluster and stops it. Other members mark
              it as left instead of failed.\
            """, client.flags(), new FlagSet());
    }
}
