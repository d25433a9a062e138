package dev.praetor.cli.command.operator;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ReportFormat;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.RaftPeerTable;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** {@code operator raft list-peers}: lists the Raft peers in configuration order. */
public final class RaftListPeersCommand implements Command {

    private final FlagSet flags = new FlagSet().withArguments(FlagSet.Arguments.TOLERATED);
    private final ReportFormat format = ReportFormat.extension(flags);
    private final ScopedRequests requests = ScopedRequests.forDatacenter(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        ConsulClient agent = requests.connect(arguments, terminal);
        Target target = requests.read("/v1/operator/raft/configuration", terminal);
        try {
            Object configuration = agent.get(target).json();
            if (!format.printJson(Fields.objects(Fields.object(configuration).get("Servers")), terminal)) {
                terminal.out().print(RaftPeerTable.format(configuration));
            }
            return 0;
        } catch (ClientException e) {
            return terminal.fail("Error getting peers: Failed to retrieve raft configuration: " + e.getMessage());
        }
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor operator raft list-peers [options]

              Lists the servers in the Raft configuration, with their state and voting
              status.\
            """);
    }
}
