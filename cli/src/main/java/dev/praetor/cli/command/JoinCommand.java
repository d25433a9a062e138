package dev.praetor.cli.command;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ClientFlags;
import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.ScopeFlags;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Help;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** {@code join}: joins the agent to a cluster, with one request per address. */
public final class JoinCommand implements Command {

    private final FlagSet commandFlags = new FlagSet();
    private final Setting<Boolean> wan =
            commandFlags.bool("wan", "Joins the WAN pool instead of the LAN pool. Servers only.");
    private final ClientFlags client = new ClientFlags();
    private final ScopeFlags scope = new ScopeFlags(false);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> addresses =
                CommandSetup.parse(arguments, commandFlags.and(client.flags()).and(scope.tenancyFlags()), terminal);
        if (addresses.isEmpty()) {
            terminal.error().println("At least one address to join must be specified.\n");
            return SHOW_HELP;
        }
        ConsulClient agent = CommandSetup.connect(client, terminal);
        int joined = 0;
        for (String address : addresses) {
            Target target = scope.applyScope(new Target("/v1/agent/join/", address), terminal);
            if (wan.get()) {
                target.with("wan", "1");
            }
            try {
                agent.put(target, new byte[0]).requireSuccess();
                joined++;
            } catch (ClientException e) {
                terminal.error().println("Error joining address '" + address + "': " + e.getMessage());
            }
        }
        if (joined == 0) {
            return terminal.fail("Failed to join any nodes.");
        }
        terminal.out().println("Successfully joined cluster by contacting " + joined + " nodes.");
        return 0;
    }

    @Override
    public String help() {
        return Help.of("""
            Usage: praetor join [options] address ...

              Joins the running agent to a cluster by contacting the given members. The
              command succeeds if at least one of them responds.\
            """, client.flags(), commandFlags.and(scope.tenancyFlags()));
    }
}
