package dev.praetor.cli.command.migrate;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ReportFormat;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.migration.MigrationStatus;
import dev.praetor.model.migration.ResolveOptions;
import java.util.List;

/** {@code migrate resolve}. */
public final class MigrateResolveCommand implements Command {
    private final FlagSet flags = new FlagSet();
    private final ReportFormat format = new ReportFormat(flags);
    private final Setting<String> keep = flags.string("keep", "", "The side to put in charge: consul or praetor.");
    private final Setting<Boolean> acceptDataLoss =
            flags.bool("accept-data-loss", "Confirms that the writes that only the other side has are lost.");
    private final ScopedRequests requests = ScopedRequests.forAgent(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        if (!format.accepts(requests.parse(arguments, terminal), terminal)) {
            return 1;
        }
        if (!ResolveOptions.isSide(keep.get())) {
            return terminal.fail("-keep must be consul or praetor, but is \"" + keep.get() + "\"");
        }
        boolean praetor = keep.get().equals(ResolveOptions.PRAETOR);
        if (!acceptDataLoss.get()) {
            String loss = praetor
                    ? "This replaces the state of Consul's servers with Praetor's. Every write that only Consul has"
                            + " is lost."
                    : "This makes Praetor's servers standbys. Every write that only Praetor has is lost.";
            return terminal.fail(loss + "\nNothing was changed. To continue, add -accept-data-loss.");
        }
        try {
            MigrationStatus status =
                    new MigrationClient(requests.connect(terminal)).resolve(new ResolveOptions(keep.get(), true));
            String summary = (praetor ? "Praetor" : "Consul") + " is now in charge.";
            terminal.out().println(format.isJson() ? StatusText.json(status) : summary);
            return 0;
        } catch (ClientException e) {
            return terminal.fail("Error resolving the migration: " + e.getMessage());
        }
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor migrate resolve -keep=consul|praetor [options]

              Puts one side in charge in an emergency: in the phase conflict, or if sealing
              or unsealing cannot finish because most of Consul's servers are lost. Writes
              that only the other side has are lost, so it needs -accept-data-loss.\
            """);
    }
}
