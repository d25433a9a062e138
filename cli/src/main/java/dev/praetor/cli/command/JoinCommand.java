package dev.praetor.cli.command;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** {@code join}: joins the agent to a cluster, with one request per address. */
public final class JoinCommand implements Command {

    private final FlagSet commandFlags = new FlagSet();
    private final Setting<Boolean> wan =
            commandFlags.bool("wan", "Joins the WAN pool instead of the LAN pool. Servers only.");
    private final ScopedRequests requests = ScopedRequests.forGossip(commandFlags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> addresses = requests.parse(arguments, terminal);
        if (addresses.isEmpty()) {
            return failWithHelp(terminal, "At least one address to join must be specified.");
        }
        ConsulClient agent = requests.connect(terminal);
        int joined = 0;
        for (String address : addresses) {
            Target target = requests.applyScope(new Target("/v1/agent/join/", address), terminal);
            if (wan.get()) {
                target.with("wan", "1");
            }
            try {
                agent.put(target).requireSuccess();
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
        return requests.help("""
            Usage: praetor join [options] address ...

              Joins the running agent to a cluster by contacting the given members. The
              command succeeds if at least one of them responds.\
            """);
    }
}
