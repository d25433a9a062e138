package dev.praetor.server.leader;

import dev.praetor.model.operator.SystemMetadataEntry;
import dev.praetor.model.operator.SystemMetadataRequest;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.state.join.JoinTables;
import dev.praetor.state.system.SystemMetadata;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.StateReader;
import java.util.List;

/**
 * Remembers why the leader has removed a server. Gossip cannot, because autopilot marks a failed server as left, like
 * one that an operator has retired.
 *
 * <p>An absent server from {@code init} or {@code join} is presumed lost, because its enrollment remains. One from a
 * manual setup leaves no trace. A mark records only the exception to these defaults, and autopilot deletes it when the
 * server returns. It is a system metadata entry whose key ends with the name in lower case, and whose value is the name
 * as written.
 */
public enum ServerMark {
    /** A server from a manual setup has failed. {@code force-leave} also ends this mark. */
    LOST("praetor/lost-server/"),

    /** An enrolled server has left. Its revocation also ends this mark. */
    LEFT("praetor/left-server/");

    private final String prefix;

    ServerMark(String prefix) {
        this.prefix = prefix;
    }

    /** Returns whether this mark says anything about a server that the default does not. */
    public boolean appliesTo(StateReader state, String name) {
        return !name.isEmpty() && (JoinTables.node(state, name) != null) == (this == LEFT);
    }

    /** Returns whether a server that is no longer a peer has failed, as opposed to having been retired. */
    static boolean isLost(StateReader state, String name) {
        return LOST.appliesTo(state, name) ? LOST.isSet(state, name) : !LEFT.isSet(state, name);
    }

    public List<String> names(StateReader state) {
        return SystemMetadata.withPrefix(state, prefix).stream()
                .map(SystemMetadataEntry::value)
                .toList();
    }

    public boolean isSet(StateReader state, String name) {
        return SystemMetadata.get(state, prefix + Names.lower(name)) != null;
    }

    public SystemMetadataRequest add(String name) {
        return command(SystemMetadataRequest.UPSERT, name);
    }

    public SystemMetadataRequest remove(String name) {
        return command(SystemMetadataRequest.DELETE, name);
    }

    private SystemMetadataRequest command(String op, String name) {
        SystemMetadataEntry entry = new SystemMetadataEntry(prefix + Names.lower(name), name, new RaftIndex(0, 0));
        return new SystemMetadataRequest("", op, entry, Responses.NO_TOKEN);
    }
}
