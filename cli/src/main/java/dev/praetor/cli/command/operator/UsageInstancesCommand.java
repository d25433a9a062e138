package dev.praetor.cli.command.operator;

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
import dev.praetor.cli.format.Table;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** {@code operator usage instances}: counts services, service instances and nodes. */
public final class UsageInstancesCommand implements Command {

    private final FlagSet flags = new FlagSet();
    private final Setting<Boolean> billable =
            flags.bool("billable", "Shows only billable services. Conflicts with -connect.");
    private final Setting<Boolean> connect =
            flags.bool("connect", "Shows only service mesh (Connect) services. Conflicts with -billable.");
    private final Setting<Boolean> allDatacenters =
            flags.bool("all-datacenters", "Counts all federated datacenters instead of only one.");
    private final ReportFormat format = ReportFormat.extension(flags);
    private final ScopedRequests requests = ScopedRequests.forDatacenter(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        requests.parseFlagsOnly(arguments, terminal);
        if (billable.get() && connect.get()) {
            return terminal.fail("Cannot specify both -billable and -connect flags");
        }
        ConsulClient agent = requests.connect(terminal);
        Target target = requests.read("/v1/operator/usage", terminal);
        if (allDatacenters.get()) {
            target.with("global", "");
        }
        try {
            AgentResponse response = agent.get(target);
            SortedMap<String, Map<String, @Nullable Object>> usage = new TreeMap<>();
            Fields.object(response.object().get("Usage")).forEach((name, each) -> usage.put(name, Fields.object(each)));
            if (!format.printJson(usage, terminal)) {
                terminal.out().print(text(usage));
            }
            String omitted = response.headers().get("x-praetor-omitted-datacenters");
            if (omitted != null) {
                terminal.error()
                        .println("Warning: the counts omit datacenters that are unreachable or denied the request: "
                                + omitted);
            }
            return 0;
        } catch (ClientException e) {
            return terminal.fail("Error fetching usage information: " + e.getMessage());
        }
    }

    private String text(SortedMap<String, Map<String, @Nullable Object>> usage) {
        StringBuilder out = new StringBuilder();
        if (!connect.get()) {
            out.append("Billable Service Instances Total: ")
                    .append(sum(usage, "BillableServiceInstances"))
                    .append('\n');
            usage.forEach((name, each) -> out.append(name)
                    .append(" Billable Service Instances: ")
                    .append(Fields.number(each, "BillableServiceInstances"))
                    .append('\n'));
            out.append("\nBillable Services\n").append(billable(usage).tabbed());
            out.append("\n\nNodes\n").append(nodes(usage).tabbed()).append("\n\n");
        }
        if (!billable.get()) {
            out.append("Connect Services\n").append(connect(usage).tabbed());
        }
        return out.toString();
    }

    private Table billable(SortedMap<String, Map<String, @Nullable Object>> usage) {
        Table table = new Table();
        if (!allDatacenters.get()) {
            table.row("Services", "Service instances");
            usage.values()
                    .forEach(each -> table.row(
                            Fields.number(each, "Services"), Fields.number(each, "BillableServiceInstances")));
            return table;
        }
        table.row("Datacenter", "Services", "Service instances");
        usage.forEach((name, each) ->
                table.row(name, Fields.number(each, "Services"), Fields.number(each, "BillableServiceInstances")));
        table.row("", "", "");
        table.row("Total", "" + sum(usage, "Services"), "" + sum(usage, "BillableServiceInstances"));
        return table;
    }

    private static Table nodes(SortedMap<String, Map<String, @Nullable Object>> usage) {
        Table table = new Table();
        table.row("Datacenter", "Count", "", "");
        usage.forEach((name, each) -> table.row(name, Fields.number(each, "Nodes")));
        table.row("", "");
        table.row("Total", "" + sum(usage, "Nodes"));
        return table;
    }

    private Table connect(SortedMap<String, Map<String, @Nullable Object>> usage) {
        Table table = new Table();
        if (!allDatacenters.get()) {
            table.row("Type", "Service instances");
            usage.values().forEach(each -> kinds(each).forEach((kind, count) -> table.row(kind, "" + count)));
            return table;
        }
        table.row("Datacenter", "Type", "Service instances");
        long total = 0;
        for (Map.Entry<String, Map<String, @Nullable Object>> each : usage.entrySet()) {
            for (Map.Entry<String, Long> kind : kinds(each.getValue()).entrySet()) {
                table.row(each.getKey(), kind.getKey(), "" + kind.getValue());
                total += kind.getValue();
            }
        }
        table.row("", "", "");
        table.row("Total", "", "" + total);
        return table;
    }

    private static SortedMap<String, Long> kinds(Map<String, @Nullable Object> usage) {
        Map<String, @Nullable Object> counts = Fields.object(usage.get("ConnectServiceInstances"));
        SortedMap<String, Long> kinds = new TreeMap<>();
        counts.keySet().forEach(kind -> kinds.put(kind, Long.parseLong(Fields.number(counts, kind))));
        return kinds;
    }

    private static long sum(SortedMap<String, Map<String, @Nullable Object>> usage, String field) {
        return usage.values().stream()
                .mapToLong(each -> Long.parseLong(Fields.number(each, field)))
                .sum();
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor operator usage instances [options]

              Counts the services, service instances and nodes in one datacenter or in all
              of them.

                  $ praetor operator usage instances -all-datacenters\
            """);
    }
}
