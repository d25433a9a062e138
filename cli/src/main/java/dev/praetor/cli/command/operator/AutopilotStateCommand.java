package dev.praetor.cli.command.operator;

import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.IndentedJson;
import dev.praetor.cli.format.LabelledLines;
import dev.praetor.cli.format.SplitClusterWarning;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** {@code operator autopilot state}: shows the health of the servers as the leader sees it. */
public final class AutopilotStateCommand implements Command {

    /** The label and JSON field of each line printed for a server. */
    private static final String[][] LINES = {
        {"Name", "Name"},
        {"Address", "Address"},
        {"Version", "Version"},
        {"Status", "Status"},
        {"Node Type", "NodeType"},
        {"Node Status", "NodeStatus"},
        {"Healthy", "Healthy"},
        {"Last Contact", "LastContact"},
        {"Last Term", "LastTerm"},
        {"Last Index", "LastIndex"},
    };

    private final FlagSet flags = new FlagSet().withArguments(FlagSet.Arguments.TOLERATED);
    private final Setting<String> format = flags.string("format", "pretty", "Output format: pretty or json.");
    private final ScopedRequests requests = ScopedRequests.forDatacenter(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        ConsulClient agent = requests.connect(arguments, terminal);
        try {
            Target target = requests.read("/v1/operator/autopilot/state", terminal);
            Map<String, @Nullable Object> state = agent.get(target).object();
            switch (format.get()) {
                case "pretty" -> terminal.out().println(pretty(state));
                case "json" -> terminal.out().println(IndentedJson.text(state, "    "));
                default -> {
                    return terminal.fail("Unknown format: " + format.get());
                }
            }
            warnIfSplit(state, terminal);
            return 0;
        } catch (ClientException e) {
            return terminal.fail("Error querying Autopilot state: " + e.getMessage());
        }
    }

    private static void warnIfSplit(Map<String, @Nullable Object> state, Terminal terminal) {
        List<List<String>> servers = Fields.objects(state.get("RaftClusters")).stream()
                .map(cluster -> cluster.get("Servers") instanceof List<?> names
                        ? names.stream().map(String::valueOf).toList()
                        : List.<String>of())
                .toList();
        if (!servers.isEmpty()) {
            terminal.out().flush();
            terminal.error().println(SplitClusterWarning.of(Integer.toString(servers.size()), servers));
        }
    }

    private static String pretty(Map<String, @Nullable Object> state) {
        StringBuilder out = new StringBuilder();
        out.append("Healthy:                      ").append(formatField(state, "Healthy"));
        out.append("\nFailure Tolerance:            ").append(formatField(state, "FailureTolerance"));
        out.append("\nOptimistic Failure Tolerance: ").append(formatField(state, "OptimisticFailureTolerance"));
        out.append("\nLeader:                       ").append(formatField(state, "Leader"));
        out.append("\nVoters:\n");
        if (state.get("Voters") instanceof List<?> voters) {
            voters.forEach(voter -> out.append("   ").append(voter).append('\n'));
        }
        List<String> replicas = Fields.strings(state, "ReadReplicas");
        if (!replicas.isEmpty()) {
            out.append("Read Replicas:\n");
            replicas.forEach(id -> out.append("   ").append(id).append('\n'));
        }
        Map<String, @Nullable Object> zones = Fields.object(state.get("RedundancyZones"));
        if (!zones.isEmpty()) {
            out.append("Redundancy Zones:\n");
            new TreeMap<>(zones).forEach((name, zone) -> appendZone(out, name, Fields.object(zone)));
        }
        out.append("Servers:\n");
        new TreeMap<>(Fields.object(state.get("Servers")))
                .forEach((id, server) -> append(out, id, Fields.object(server)));
        return out.toString();
    }

    private static void appendZone(StringBuilder out, String name, Map<String, @Nullable Object> zone) {
        out.append("   ").append(name).append(":\n");
        out.append("      Failure Tolerance: ").append(formatField(zone, "FailureTolerance"));
        out.append("\n      Voters:            ").append(String.join(", ", Fields.strings(zone, "Voters")));
        out.append("\n      Servers:           ").append(String.join(", ", Fields.strings(zone, "Servers")));
        out.append('\n');
    }

    private static void append(StringBuilder out, String id, Map<String, @Nullable Object> server) {
        out.append("   ").append(id).append('\n');
        LabelledLines lines = new LabelledLines(out, "      ", 17);
        for (String[] line : LINES) {
            lines.line(line[0], formatField(server, line[1]));
        }
        lines.lineIfAny("Redundancy Zone", Fields.text(server, "RedundancyZone"));
        List<String> missing = Fields.strings(server, "MissingFeatures");
        if (!missing.isEmpty()) {
            lines.line("Needs Upgrade", "missing features " + String.join(", ", missing));
        }
        Map<String, @Nullable Object> meta = Fields.object(server.get("Meta"));
        if (!meta.isEmpty()) {
            out.append("      Meta\n");
            new TreeMap<>(meta)
                    .forEach((key, value) -> out.append("         ")
                            .append(GoQuote.quote(key))
                            .append(": ")
                            .append(GoQuote.quote(String.valueOf(value)))
                            .append('\n'));
        }
    }

    private static String formatField(Map<String, @Nullable Object> object, String name) {
        return switch (object.get(name)) {
            case String text -> text;
            case Boolean flag -> flag.toString();
            case null, default -> Fields.number(object, name);
        };
    }

    @Override
    public String help() {
        // The usage line names get-config, as Consul's does (cli.md section 1). Programs compare it.
        return requests.help("""
            Usage: praetor operator autopilot get-config [options]

              Shows the health of each server as the leader sees it, and how many servers
              can fail without losing quorum.\
            """);
    }
}
