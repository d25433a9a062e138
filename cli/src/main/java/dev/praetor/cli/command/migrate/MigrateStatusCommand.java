package dev.praetor.cli.command.migrate;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ReportFormat;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.migration.MigrationStatus;
import java.util.List;

/** {@code migrate status}. */
public final class MigrateStatusCommand implements Command {
    private final FlagSet flags = new FlagSet();
    private final ReportFormat format = new ReportFormat(flags);
    private final ScopedRequests requests = ScopedRequests.forAgent(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        if (!format.accepts(requests.parse(arguments, terminal), terminal)) {
            return 1;
        }
        try {
            MigrationStatus status = new MigrationClient(requests.connect(terminal)).status();
            terminal.out().println(format.isJson() ? StatusText.json(status) : StatusText.pretty(status));
            return 0;
        } catch (ClientException e) {
            return terminal.fail("Error reading the migration status: " + e.getMessage());
        }
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor migrate status [options]

              Shows whether Consul or Praetor is in charge, the last write pause, and which
              of Consul's servers follow Praetor. Run it against one of the new servers.\
            """);
    }
}
