package dev.praetor.cli.command.config;

import dev.praetor.cli.client.AclFiltering;
import dev.praetor.cli.client.AclFiltering.Listing;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ReportFormat;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.config.entry.MeshConfigEntry;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code config list}: lists the config entries of a kind. */
public final class ConfigListCommand implements Command {

    private final FlagSet flags = new FlagSet().withArguments(FlagSet.Arguments.TOLERATED);
    private final Setting<String> kind = flags.string("kind", "", "Kind of config entries to list.");
    private final Setting<String> filter =
            flags.string("filter", "", "Filter expression for the entries. Supported for service-defaults only.");
    private final ReportFormat format = ReportFormat.extension(flags);
    private final ScopedRequests requests = ScopedRequests.forNamespace(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        requests.parse(arguments, terminal);
        if (kind.get().isEmpty()) {
            return terminal.fail("Must specify the -kind parameter");
        }
        ConsulClient client = requests.connect(terminal);
        Target target = requests.read("/v1/config/" + kind.get(), terminal);
        target.withIfSet("filter", filter.get());
        try {
            AgentResponse response = client.get(target);
            List<Map<String, @Nullable Object>> entries = response.objects();
            AclFiltering.of(client, response).report(Listing.CONFIG_ENTRIES, terminal);
            if (format.printJson(entries, terminal)) {
                return 0;
            }
            for (Map<String, @Nullable Object> entry : entries) {
                terminal.out()
                        .println(
                                kind.get().equals(MeshConfigEntry.KIND)
                                        ? kind.get()
                                        : terminal.quoteForListing(Fields.text(entry, "Name")));
            }
            return 0;
        } catch (ClientException e) {
            return terminal.fail("Error listing config entries for kind \"" + kind.get() + "\": " + e.getMessage());
        }
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor config list [options] -kind <config kind>

              Lists the names of the config entries of a kind, one per line.

                  $ praetor config list -kind service-defaults\
            """);
    }
}
