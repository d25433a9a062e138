package dev.praetor.cli.command.operator;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ReportFormat;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.replicas.ReplicaReport;
import dev.praetor.model.replicas.ReplicaResult;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code operator raft verify}: compares the servers' states. */
public final class RaftVerifyCommand implements Command {
    private final FlagSet flags = new FlagSet();
    private final ReportFormat format = ReportFormat.of(flags);
    private final ScopedRequests requests = ScopedRequests.forDatacenter(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        requests.parseFlagsOnly(arguments, terminal);
        ConsulClient agent = requests.connect(terminal);
        try {
            Map<String, @Nullable Object> report =
                    agent.put(requests.inDatacenter("/v1/praetor/replicas")).object();
            if (!format.printJson(report, terminal)) {
                Fields.objects(report.get("Servers"))
                        .forEach(
                                server -> terminal.out().println(Fields.text(server, "Node") + " " + describe(server)));
                terminal.out().println(summarize(report));
            }
            return switch (Fields.text(report, "Status")) {
                case ReplicaReport.EQUAL -> 0;
                case ReplicaReport.DIFFERENT -> 2;
                default -> 1;
            };
        } catch (ClientException e) {
            return terminal.fail("Error comparing the servers: " + e.getMessage());
        }
    }

    private static String describe(Map<String, @Nullable Object> server) {
        String tables = String.join(", ", Fields.strings(server, "Tables"));
        return switch (Fields.text(server, "Status")) {
            case ReplicaResult.AGREES -> "agrees";
            case ReplicaResult.DIFFERS -> "differs from the majority in " + tables;
            case ReplicaResult.DISPUTED -> "differs from another server in " + tables + ", and no majority agrees";
            default -> "was not compared: " + Fields.text(server, "Reason");
        };
    }

    private static String summarize(Map<String, @Nullable Object> report) {
        String index = Fields.number(report, "Index");
        return switch (Fields.text(report, "Status")) {
            case ReplicaReport.EQUAL -> "All servers have the same state at index " + index + ".";
            case ReplicaReport.DIFFERENT ->
                "The states differ at index " + index + ". For the next step, run: praetor doctor";
            default -> "No difference found at index " + index + ", but not all servers were compared with each other.";
        };
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor operator raft verify [options]

              Compares the servers' states at one Raft index. A server that differs from
              an agreeing majority then restarts and copies the leader's data.

              Exits with 0 if all servers agree, 2 if any differ, and 1 if the comparison
              failed or left out a server. Requires operator:write.\
            """);
    }
}
