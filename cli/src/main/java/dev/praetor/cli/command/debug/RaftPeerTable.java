package dev.praetor.cli.command.debug;

import dev.praetor.cli.format.Fields;
import dev.praetor.cli.format.Table;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Formats the Raft configuration as a table (cli.md section 2.5, {@code operator raft list-peers}). */
final class RaftPeerTable {

    private RaftPeerTable() {}

    static String table(@Nullable Object configuration) {
        List<Map<String, @Nullable Object>> servers =
                Fields.objects(Fields.object(configuration).get("Servers"));
        long leader = 0;
        for (Map<String, @Nullable Object> server : servers) {
            if (Boolean.TRUE.equals(server.get("Leader"))) {
                leader = index(server);
            }
        }
        Table table = new Table()
                .row("Node", "ID", "Address", "State", "Voter", "RaftProtocol", "Commit Index", "Trails Leader By");
        for (Map<String, @Nullable Object> server : servers) {
            boolean isLeader = Boolean.TRUE.equals(server.get("Leader"));
            long index = index(server);
            table.row(
                    Fields.text(server, "Node"),
                    Fields.text(server, "ID"),
                    Fields.text(server, "Address"),
                    isLeader ? "leader" : "follower",
                    String.valueOf(server.get("Voter")),
                    Fields.text(server, "ProtocolVersion"),
                    Long.toString(index),
                    isLeader ? "-" : formatLag(leader - index));
        }
        return table.toString();
    }

    private static long index(Map<String, @Nullable Object> server) {
        return new BigDecimal(Fields.number(server, "LastIndex")).longValue();
    }

    private static String formatLag(long commits) {
        return commits == 1 ? "1 commit" : commits + " commits";
    }
}
