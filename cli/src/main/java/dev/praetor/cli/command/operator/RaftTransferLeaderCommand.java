package dev.praetor.cli.command.operator;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** {@code operator raft transfer-leader}: transfers leadership to another server. */
public final class RaftTransferLeaderCommand implements Command {

    private final FlagSet flags = new FlagSet().withArguments(FlagSet.Arguments.REJECTED);
    private final Setting<String> id = flags.string("id", "", "Node ID of the server that should become the leader.");
    private final ScopedRequests requests = ScopedRequests.forDatacenter(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        ConsulClient agent = requests.connect(arguments, terminal);
        Target target = requests.read("/v1/operator/raft/transfer-leader", terminal);
        target.withIfSet("id", id.get());
        try {
            Object response = agent.send("POST", target, new byte[0]).json();
            if (!Fields.flag(Fields.object(response), "Success")) {
                throw new ClientException("the server reported a failure");
            }
        } catch (ClientException e) {
            return terminal.fail("Error transfering leadership: Failed to transfer leadership " + e.getMessage());
        }
        terminal.out().println("Success");
        return 0;
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor operator raft transfer-leader [options]

              Transfers Raft leadership to the server with the given ID, or to another voter
              if no ID is given.\
            """);
    }
}
