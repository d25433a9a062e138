package dev.praetor.cli.command.intention;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** {@code intention delete}: deletes an intention. */
public final class IntentionDeleteCommand implements Command {

    private final ScopedRequests requests = ScopedRequests.forNamespace(new FlagSet());

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        IntentionSelector selector = IntentionSelector.read(requests, arguments, terminal);
        ConsulClient client = requests.connect(terminal);
        try {
            client.delete(selector.target(requests, terminal)).requireSuccess();
        } catch (ClientException e) {
            return terminal.fail("Error deleting the intention: " + e.getMessage());
        }
        terminal.out().println("Intention deleted.");
        return 0;
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor intention delete [options] SRC DST

              Deletes the intention from SRC to DST, or the intention with the given ID.
              Deleting by name succeeds even if the intention does not exist.

                  $ praetor intention delete web db\
            """);
    }
}
