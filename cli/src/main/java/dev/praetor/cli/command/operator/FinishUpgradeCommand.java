package dev.praetor.cli.command.operator;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** {@code operator finish-upgrade}: raises the cluster version to the newest. */
public final class FinishUpgradeCommand implements Command {

    private final FlagSet flags = new FlagSet().withArguments(FlagSet.Arguments.REJECTED);
    private final ScopedRequests requests = ScopedRequests.forDatacenter(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        ConsulClient agent = requests.connect(arguments, terminal);
        Object changed;
        try {
            changed = agent.put(requests.inDatacenter("/v1/praetor/finish-upgrade"))
                    .json();
        } catch (ClientException e) {
            return terminal.fail("Error finishing the upgrade: " + e.getMessage());
        }
        terminal.out()
                .println(
                        Boolean.TRUE.equals(changed)
                                ? "Finished the upgrade. The cluster has the newest version"
                                : "The upgrade is already finished");
        return 0;
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor operator finish-upgrade [options]

              Raises the cluster version to the newest, which enables the features that an
                  upgrade leaves off. Run it once every server is upgraded and running.
                  Afterward, the servers cannot return to a release that lacks that version.\
            """);
    }
}
