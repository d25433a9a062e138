package dev.praetor.server.endpoint.removal;

import dev.praetor.model.operator.SystemMetadataEntry;
import dev.praetor.model.operator.SystemMetadataRequest;
import dev.praetor.model.removal.PendingRemoval;
import dev.praetor.model.removal.RemovalMark;
import dev.praetor.model.removal.RemovalMarkCodec;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.state.system.SystemMetadata;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.StateReader;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Pending removals that agents have not processed yet, stored in the system metadata as one JSON entry per node and
 * service. Marks last a day, so that an agent that was down overnight still sees them. Pure.
 */
public final class RemovalMarks {

    private static final String PREFIX = "praetor/removal/";
    private static final Duration TTL = Duration.ofDays(1);

    private RemovalMarks() {}

    /** Returns the key prefix of a node's marks, which the service ID follows. Slashes in the node name are escaped. */
    private static String nodePrefix(String node) {
        return PREFIX + URLEncoder.encode(Names.lower(node), StandardCharsets.UTF_8) + "/";
    }

    /** Returns the command that writes a mark. */
    static SystemMetadataRequest write(String datacenter, String node, String serviceId, Instant now) {
        byte[] value = JsonWriter.encode(new RemovalMark(serviceId, now), RemovalMarkCodec.INSTANCE);
        SystemMetadataEntry entry = new SystemMetadataEntry(
                nodePrefix(node) + serviceId, new String(value, StandardCharsets.UTF_8), new RaftIndex(0, 0));
        return new SystemMetadataRequest(datacenter, SystemMetadataRequest.UPSERT, entry, Responses.NO_TOKEN);
    }

    /** Returns the command that deletes a mark, unless a later removal has replaced it. */
    private static SystemMetadataRequest remove(String datacenter, SystemMetadataEntry mark) {
        return new SystemMetadataRequest(
                datacenter,
                SystemMetadataRequest.DELETE,
                new SystemMetadataEntry(mark.key(), "", mark.raftIndex()),
                Responses.NO_TOKEN);
    }

    /** Returns the command that deletes a service's mark, or {@code null} if there is no mark with this index. */
    static @Nullable SystemMetadataRequest remove(
            StateReader state, String datacenter, String node, String serviceId, @Unsigned long index) {
        SystemMetadataEntry mark = SystemMetadata.get(state, nodePrefix(node) + serviceId);
        return mark == null || mark.raftIndex().modifyIndex() != index ? null : remove(datacenter, mark);
    }

    /** Returns the pending removals for a node's agent. {@code now} is wall-clock time. */
    public static List<PendingRemoval> pending(StateReader state, String node, Instant now) {
        List<PendingRemoval> pending = new ArrayList<>();
        for (SystemMetadataEntry entry : SystemMetadata.withPrefix(state, nodePrefix(node))) {
            RemovalMark mark = decode(entry);
            if (mark != null) {
                pending.add(new PendingRemoval(
                        mark.serviceId(),
                        Duration.between(mark.time(), now),
                        entry.raftIndex().modifyIndex()));
            }
        }
        return pending;
    }

    /**
     * Returns the commands that delete expired marks.
     *
     * @param max the maximum number of commands
     */
    public static List<SystemMetadataRequest> deleteExpired(
            StateReader state, String datacenter, Instant now, int max) {
        return SystemMetadata.withPrefix(state, PREFIX).stream()
                .filter(entry -> isExpired(entry, now))
                .limit(max)
                .map(entry -> remove(datacenter, entry))
                .toList();
    }

    /** An unreadable mark, which could come from a restored snapshot, counts as expired. */
    private static boolean isExpired(SystemMetadataEntry entry, Instant now) {
        RemovalMark mark = decode(entry);
        return mark == null || !now.isBefore(mark.time().plus(TTL));
    }

    private static @Nullable RemovalMark decode(SystemMetadataEntry entry) {
        try {
            return JsonReader.decode(
                    entry.value().getBytes(StandardCharsets.UTF_8), RemovalMarkCodec.INSTANCE, JsonMode.LENIENT);
        } catch (JsonException malformed) {
            return null;
        }
    }
}
