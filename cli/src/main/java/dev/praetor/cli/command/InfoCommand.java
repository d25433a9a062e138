package dev.praetor.cli.command;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** {@code info}: prints the agent's statistics, grouped and sorted. */
public final class InfoCommand implements Command {

    private final FlagSet flags = new FlagSet().withArguments(FlagSet.Arguments.TOLERATED);
    private final ReportFormat format = ReportFormat.extension(flags);
    private final ScopedRequests requests = ScopedRequests.forAgent(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        requests.parse(arguments, terminal);
        ConsulClient agent = requests.connect(terminal);
        try {
            Object self = agent.get(requests.read("/v1/agent/self", terminal)).json();
            Map<String, @Nullable Object> stats =
                    Fields.object(Fields.object(self).get("Stats"));
            if (stats.isEmpty()) {
                return terminal.fail("Agent provided no stats");
            }
            if (format.printJson(stats, terminal)) {
                return 0;
            }
            for (Map.Entry<String, @Nullable Object> group : new TreeMap<>(stats).entrySet()) {
                terminal.out().println(group.getKey() + ":");
                new TreeMap<>(Fields.object(group.getValue()))
                        .forEach((key, value) -> terminal.out().println("\t" + key + " = " + value));
            }
            return 0;
        } catch (ClientException e) {
            return terminal.fail("Error querying agent: " + e.getMessage());
        }
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor info [options]

              Prints the agent's runtime, gossip and Raft statistics for troubleshooting.\
            """);
    }
}
