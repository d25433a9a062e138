package dev.praetor.cli.command.operator;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** {@code operator raft remove-peer}: removes a dead server from the Raft configuration. */
public final class RaftRemovePeerCommand implements Command {

    private final FlagSet flags = new FlagSet().withArguments(FlagSet.Arguments.REJECTED);
    private final Setting<String> address = flags.string("address", "", "Address (IP:port) of the server to remove.");
    private final Setting<String> id = flags.string("id", "", "Node ID of the server to remove.");
    private final ScopedRequests requests = ScopedRequests.forDatacenter(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        ConsulClient agent = requests.connect(arguments, terminal);
        try {
            agent.delete(target()).requireSuccess();
        } catch (ClientException e) {
            return terminal.fail("Error removing peer: " + e.getMessage());
        }
        terminal.out()
                .println("Removed peer with "
                        + (id.get().isEmpty() ? "address \"" + address.get() + "\"" : "id \"" + id.get() + "\""));
        return 0;
    }

    private Target target() throws ClientException {
        if (address.get().isEmpty() && id.get().isEmpty()) {
            throw new ClientException("an address or id is required for the peer to remove");
        }
        if (!address.get().isEmpty() && !id.get().isEmpty()) {
            throw new ClientException("cannot give both an address and id");
        }
        Target target = requests.inDatacenter("/v1/operator/raft/peer");
        return id.get().isEmpty() ? target.with("address", address.get()) : target.with("id", id.get());
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor operator raft remove-peer [options]

              Removes a server from the Raft configuration by address or ID. Use this for
              dead servers that autopilot has not cleaned up. To remove a running server,
              use "praetor leave" instead.\
            """);
    }
}
