package dev.praetor.cli.command.intention;

import dev.praetor.cli.client.AclFiltering;
import dev.praetor.cli.client.AclFiltering.Listing;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ReportFormat;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.Table;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code intention list}: prints all intentions as a table. */
public final class IntentionListCommand implements Command {

    private static final int EXIT_NO_INTENTIONS = 2;

    private final FlagSet flags = new FlagSet().withArguments(FlagSet.Arguments.TOLERATED);
    private final ReportFormat format = ReportFormat.extension(flags);
    private final ScopedRequests requests = ScopedRequests.forNamespace(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        requests.parse(arguments, terminal);
        ConsulClient client = requests.connect(terminal);
        List<Map<String, @Nullable Object>> intentions;
        boolean filtered;
        try {
            AgentResponse response = client.get(requests.target(IntentionSelector.BASE_PATH, terminal));
            intentions = response.objects();
            filtered = AclFiltering.of(client, response).report(Listing.INTENTIONS, terminal);
        } catch (ClientException e) {
            return terminal.fail("Failed to retrieve the intentions list: " + e.getMessage());
        }
        if (format.printJson(intentions, terminal)) {
            return intentions.isEmpty() ? EXIT_NO_INTENTIONS : 0;
        }
        if (intentions.isEmpty()) {
            terminal.error().println(filtered ? "No intentions are visible." : "There are no intentions.");
            return EXIT_NO_INTENTIONS;
        }
        Table table = new Table().row("ID", "Source", "Action", "Destination", "Precedence");
        for (Map<String, @Nullable Object> intention : intentions) {
            table.row(
                    Fields.text(intention, "ID"),
                    Fields.text(intention, "SourceName"),
                    Fields.text(intention, "Action"),
                    Fields.text(intention, "DestinationName"),
                    Fields.number(intention, "Precedence"));
        }
        terminal.out().print(table.withCells(terminal::quoteForListing));
        return 0;
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor intention list

              Lists all intentions in precedence order. The action is empty for intentions
              with L7 permissions. Exits with 2 if there are no intentions.

                  $ praetor intention list\
            """);
    }
}
