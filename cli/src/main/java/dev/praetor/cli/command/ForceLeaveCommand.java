package dev.praetor.cli.command;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** {@code force-leave}: marks a failed member as left. */
public final class ForceLeaveCommand implements Command {

    private final FlagSet commandFlags = new FlagSet();
    private final Setting<Boolean> prune =
            commandFlags.bool("prune", "Deletes the member instead of listing it as left.");
    private final Setting<Boolean> wan = commandFlags.bool("wan", "Affects only the WAN pool.");
    private final ScopedRequests requests = ScopedRequests.forGossip(commandFlags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> names = requests.parse(arguments, terminal);
        if (names.size() != 1) {
            return failWithHelp(terminal, "A single node name must be specified to force leave.");
        }
        ConsulClient agent = requests.connect(terminal);
        Target target = requests.applyScope(new Target("/v1/agent/force-leave/", names.getFirst()), terminal);
        if (prune.get()) {
            target.with("prune", "1");
        }
        if (wan.get()) {
            target.with("wan", "1");
        }
        try {
            agent.put(target).requireSuccess();
            return 0;
        } catch (ClientException e) {
            return terminal.fail("Error force leaving: " + e.getMessage());
        }
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor force-leave [options] name

              Marks a failed member as left. Use this for nodes that will not return. A
              member that is still running rejoins automatically.

              -prune    Removes the member from the member list immediately. In a cluster
                        from "praetor init", also revokes its certificate and token
              -wan      Applies the change to the WAN pool only\
            """);
    }
}
