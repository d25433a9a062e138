package dev.praetor.cli.command.operator;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.IndentedJson;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * {@code operator raft recover}: shows the plan for recovering from lost quorum, and carries it out with {@code -yes}.
 */
public final class RaftRecoverCommand implements Command {
    private final FlagSet flags = new FlagSet();
    private final Setting<Boolean> yes = flags.bool("yes", false, "Recover, instead of only printing the plan.");
    private final ScopedRequests requests = ScopedRequests.forDatacenter(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        requests.parseFlagsOnly(arguments, terminal);
        ConsulClient agent = requests.connect(terminal);
        Target target = requests.inDatacenter("/v1/praetor/recover");
        try {
            Map<String, @Nullable Object> plan = agent.get(target).object();
            List<Map<String, @Nullable Object>> lost = Fields.objects(plan.get("Lost"));
            printPlan(Fields.objects(plan.get("Survivors")), lost, terminal);
            if (!yes.get()) {
                terminal.out().println("Nothing was changed. To recover, run this command again with -yes.");
                return 0;
            }
            terminal.out().flush();
            List<String> ids =
                    lost.stream().map(server -> Fields.text(server, "ID")).toList();
            Map<String, @Nullable Object> result = agent.put(target, IndentedJson.write(Map.of("Lost", ids), ""))
                    .object();
            terminal.out()
                    .println("Recovered. " + Fields.text(result, "Leader") + " is the leader, and saved a snapshot to "
                            + Fields.text(result, "Snapshot") + ".");
            if (!lost.isEmpty()) {
                terminal.out().println("Empty the data directory of each lost server before you start it again.");
            }
            return 0;
        } catch (ClientException e) {
            return terminal.fail("Error recovering from lost quorum: " + e.getMessage());
        }
    }

    private static void printPlan(
            List<Map<String, @Nullable Object>> survivors,
            List<Map<String, @Nullable Object>> lost,
            Terminal terminal) {
        terminal.out().println("Survivors (the first becomes the only voter, and the others rejoin):");
        survivors.forEach(server ->
                terminal.out().println(describe(server) + "  last index " + Fields.number(server, "LastIndex")));
        if (lost.isEmpty()) {
            terminal.out().println("""
                Lost: none. Every server responds, but none can win an election, for example
                because a voter's data is missing or damaged.

                Warning: writes that only such a voter held are gone after a recovery,
                even if they were acknowledged.
                """);
            return;
        }
        terminal.out().println("Lost:");
        lost.forEach(server -> terminal.out().println(describe(server)));
        terminal.out().println("""

            Warning: writes that only the lost servers held are gone after a recovery, even
            if they were acknowledged. Make sure that the lost servers are stopped: if they
            are only unreachable, they keep running as a separate cluster.
            """);
    }

    private static String describe(Map<String, @Nullable Object> server) {
        return "  " + Fields.text(server, "Node") + "  " + Fields.text(server, "ID");
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor operator raft recover [options]

              Recovers a cluster that has lost a majority of its voters for good. Run it
              against a surviving server. Without -yes, it only prints the plan.

              The survivor with the newest log saves a snapshot and becomes the only voter.
              The other survivors rejoin it without a restart.\
            """);
    }
}
