package dev.praetor.cli.format;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The table of Raft peers that {@code operator raft list-peers} prints and {@code debug} captures. */
public final class RaftPeerTable {

    private RaftPeerTable() {}

    /** Formats the response of {@code /v1/operator/raft/configuration}. */
    public static String format(@Nullable Object configuration) {
        List<Map<String, @Nullable Object>> servers =
                Fields.objects(Fields.object(configuration).get("Servers"));
        long leaderIndex = 0;
        for (Map<String, @Nullable Object> server : servers) {
            if (isLeader(server)) {
                leaderIndex = index(server);
            }
        }
        Table table = new Table();
        table.row("Node", "ID", "Address", "State", "Voter", "RaftProtocol", "Commit Index", "Trails Leader By");
        for (Map<String, @Nullable Object> server : servers) {
            String protocol = Fields.text(server, "ProtocolVersion");
            table.row(
                    Fields.text(server, "Node"),
                    Fields.text(server, "ID"),
                    Fields.text(server, "Address"),
                    isLeader(server) ? "leader" : "follower",
                    String.valueOf(Fields.flag(server, "Voter")),
                    protocol.isEmpty() ? "<=1" : protocol,
                    Long.toUnsignedString(index(server)),
                    isLeader(server) || leaderIndex == 0 ? "-" : commits(leaderIndex - index(server)));
        }
        return table.toString();
    }

    private static String commits(long behind) {
        return behind + (behind == 1 ? " commit" : " commits");
    }

    private static boolean isLeader(Map<String, @Nullable Object> server) {
        return Fields.flag(server, "Leader");
    }

    private static long index(Map<String, @Nullable Object> server) {
        return Long.parseUnsignedLong(Fields.number(server, "LastIndex"));
    }
}
