package dev.praetor.server.autopilot;

import dev.praetor.model.operator.SystemMetadataEntry;
import dev.praetor.model.operator.SystemMetadataRequest;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.state.system.SystemMetadata;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.StateReader;
import java.util.List;

/**
 * Remembers the failed servers that autopilot has removed from a manual setup. Gossip cannot: it marks them as left,
 * like a server that an operator has retired. A mark is the system metadata {@code praetor/lost-server/NAME}, with the
 * name in lower case, and its value is the name as written. It ends when the server returns, or with
 * {@code force-leave}. Stateless.
 */
public final class LostServerMarks {
    private static final String PREFIX = "praetor/lost-server/";

    private LostServerMarks() {}

    public static List<String> names(StateReader state) {
        return SystemMetadata.withPrefix(state, PREFIX).stream()
                .map(SystemMetadataEntry::value)
                .toList();
    }

    public static boolean contains(StateReader state, String name) {
        return SystemMetadata.get(state, PREFIX + Names.lower(name)) != null;
    }

    static SystemMetadataRequest add(String name) {
        return command(SystemMetadataRequest.UPSERT, name);
    }

    public static SystemMetadataRequest remove(String name) {
        return command(SystemMetadataRequest.DELETE, name);
    }

    private static SystemMetadataRequest command(String op, String name) {
        SystemMetadataEntry entry = new SystemMetadataEntry(PREFIX + Names.lower(name), name, new RaftIndex(0, 0));
        return new SystemMetadataRequest("", op, entry, Responses.NO_TOKEN);
    }
}
