package dev.praetor.cli.command.operator;

import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.PraetorFeatures;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ReportFormat;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code operator feature used}: shows the cluster version, which limits a downgrade. */
public final class FeatureUsedCommand implements Command {
    private final FlagSet flags = new FlagSet();
    private final ReportFormat format = ReportFormat.of(flags);
    private final ScopedRequests requests = ScopedRequests.forDatacenter(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        requests.parseFlagsOnly(arguments, terminal);
        Object usage;
        try {
            AgentResponse response = requests.connect(terminal)
                    .get(requests.read(PraetorFeatures.PATH, terminal).with("used", "true"));
            usage = response.status() == 404 ? null : response.json();
        } catch (ClientException e) {
            return terminal.fail("Error listing the used features: " + e.getMessage());
        }
        if (!(usage instanceof Map)) {
            return terminal.fail("Error listing the used features: the agent runs Consul");
        }
        if (!format.printJson(usage, terminal)) {
            print(Fields.object(usage), terminal);
        }
        return 0;
    }

    private static void print(Map<String, @Nullable Object> usage, Terminal terminal) {
        terminal.out().println("Cluster version: " + Fields.count(usage, "ClusterVersion") + "\n");
        terminal.out().println("Since    Feature");
        for (Map<String, @Nullable Object> feature : Fields.objects(usage.get("Features"))) {
            terminal.out()
                    .println(String.format(
                            Locale.ROOT, "%-7s  %s", Fields.text(feature, "Since"), Fields.text(feature, "Name")));
        }
        terminal.out().println("\nOldest release with all of these features: " + Fields.text(usage, "OldestRelease"));
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor operator feature used [options]

              Shows the datacenter's cluster version, its features, and the oldest release
                  that has them all. The servers cannot be downgraded below that release.\
            """);
    }
}
