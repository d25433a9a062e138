package dev.praetor.cli.command.operator;

import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ReportFormat;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.Terminal;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code operator autopilot get-config}: shows the autopilot configuration. */
public final class AutopilotGetConfigCommand implements Command {

    static final String PATH = "/v1/operator/autopilot/configuration";

    private final FlagSet flags = new FlagSet().withArguments(FlagSet.Arguments.TOLERATED);
    private final ReportFormat format = ReportFormat.extension(flags);
    private final ScopedRequests requests = ScopedRequests.forDatacenter(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        ConsulClient agent = requests.connect(arguments, terminal);
        try {
            Map<String, @Nullable Object> settings =
                    agent.get(requests.read(PATH, terminal)).object();
            if (!format.printJson(settings, terminal)) {
                print(settings, terminal.out());
            }
            return 0;
        } catch (ClientException e) {
            return terminal.fail("Error querying Autopilot configuration: " + e.getMessage());
        }
    }

    private static void print(Map<String, @Nullable Object> settings, PrintStream out) {
        out.println("CleanupDeadServers = " + Fields.flag(settings, "CleanupDeadServers"));
        out.println("LastContactThreshold = " + Fields.text(settings, "LastContactThreshold"));
        out.println("MaxTrailingLogs = " + Fields.number(settings, "MaxTrailingLogs"));
        out.println("MinQuorum = " + Fields.number(settings, "MinQuorum"));
        out.println("ServerStabilizationTime = " + Fields.text(settings, "ServerStabilizationTime"));
        out.println("RedundancyZoneTag = " + GoQuote.quote(Fields.text(settings, "RedundancyZoneTag")));
        out.println("DisableUpgradeMigration = " + Fields.flag(settings, "DisableUpgradeMigration"));
        out.println("UpgradeVersionTag = " + GoQuote.quote(Fields.text(settings, "UpgradeVersionTag")));
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor operator autopilot get-config [options]

              Shows the autopilot configuration.\
            """);
    }
}
