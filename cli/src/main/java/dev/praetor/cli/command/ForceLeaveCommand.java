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

/** {@code force-leave}: marks a failed member as left. */
public final class ForceLeaveCommand implements Command {

    private final FlagSet commandFlags = new FlagSet();
    private final Setting<Boolean> prune =
            commandFlags.bool("prune", "Deletes the member instead of listing it as left.");
    private final Setting<Boolean> wan = commandFlags.bool("wan", "Affects only the WAN pool.");
    private final ClientFlags client = new ClientFlags();
    private final ScopeFlags scope = new ScopeFlags(false);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> names =
                CommandSetup.parse(arguments, commandFlags.and(client.flags()).and(scope.tenancyFlags()), terminal);
        if (names.size() != 1) {
            terminal.error().println("A single node name must be specified to force leave.\n");
            return SHOW_HELP;
        }
        ConsulClient agent = CommandSetup.connect(client, terminal);
        Target target = scope.applyScope(new Target("/v1/agent/force-leave/", names.getFirst()), terminal);
        if (prune.get()) {
            target.with("prune", "1");
        }
        if (wan.get()) {
            target.with("wan", "1");
        }
        try {
            agent.put(target, new byte[0]).requireSuccess();
            return 0;
        } catch (ClientException e) {
            return terminal.fail("Error force leaving: " + e.getMessage());
        }
    }

    @Override
    public String help() {
        return Help.of("""
            Usage: praetor force-leave [options] name

              Marks a failed member as left. Use this for nodes that will not return. A
              member that is still running rejoins automatically.

              -prune    Removes the member from the member list immediately. In a cluster
                        from "praetor init", also revokes its certificate and token
              -wan      Applies the change to the WAN pool only\
            """, client.flags(), commandFlags.and(scope.tenancyFlags()));
    }
}
