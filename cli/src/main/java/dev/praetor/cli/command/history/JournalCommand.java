package dev.praetor.cli.command.history;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** A command that selects objects in the history journal by {@code -name} or {@code -prefix}. */
abstract class JournalCommand implements Command {

    final FlagSet flags = new FlagSet();
    final ScopedRequests requests = ScopedRequests.forDatacenter(flags);
    final NameFlags names;
    private final String action;

    /** @param action follows "Error" in error messages */
    JournalCommand(String action, String nameUsage) {
        this.action = action;
        names = new NameFlags(flags, nameUsage);
    }

    abstract void run(ConsulClient client, Terminal terminal) throws ClientException, InterruptedException;

    @Override
    public final int run(List<String> arguments, Terminal terminal) {
        List<String> rest = requests.parse(arguments, terminal);
        ConsulClient client = requests.connect(terminal);
        try {
            names.validate(rest);
            names.warnAboutLeadingSlash(terminal);
            run(client, terminal);
        } catch (ClientException e) {
            return terminal.fail("Error " + action + ": " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return 0;
    }
}
