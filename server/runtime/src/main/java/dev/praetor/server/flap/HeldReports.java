package dev.praetor.server.flap;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.operator.SystemMetadataEntry;
import dev.praetor.model.operator.SystemMetadataRequest;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.state.catalog.CheckKey;
import dev.praetor.state.command.Command;
import dev.praetor.state.system.SystemMetadata;
import dev.praetor.state.system.SystemStateModule;
import dev.praetor.state.table.StateReader;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The replicated copy of each held check's latest report. Pure.
 *
 * <p>A held check's row says critical, but its writer was told that the report succeeded and may never repeat it. The
 * next leader must therefore be able to find the reported status. It is the system metadata entry
 * {@code praetor/flap/NODE/CHECK} with the value {@code INDEX STATUS OUTPUT}, written before the report is acknowledged.
 * A report that changes only the output is not written. Keeping the status in the row's output instead would wake every
 * blocking query on each flap, which is what damping prevents.
 *
 * <p>{@code INDEX} is the row's modify index. It voids the entry once the row is written by a leader that does not
 * maintain the entries.
 */
final class HeldReports {

    private static final String PREFIX = "praetor/flap/";

    record Report(String status, String output) {}

    private HeldReports() {}

    /** Returns the report that a held row hides, or null if none is stored. */
    static @Nullable Report find(StateReader state, HealthCheck row) {
        SystemMetadataEntry entry = SystemMetadata.get(state, name(CheckKey.of(row)));
        String[] parts = entry == null ? new String[0] : entry.value().split(" ", 3);
        String status = parts.length == 3 && parts[0].equals(index(row)) ? decode(parts[1]) : null;
        return status == null ? null : new Report(status, parts[2]);
    }

    /** Returns the command that stores a held row's report, or null if its status is already stored. */
    static @Nullable Command store(StateReader state, HealthCheck row, Report report) {
        Report stored = find(state, row);
        String status = FlapTable.shorten(report.status());
        if (stored != null && stored.status().equals(status)) {
            return null;
        }
        String value = index(row) + " " + URLEncoder.encode(status, UTF_8) + " " + FlapTable.shorten(report.output());
        return command(SystemMetadataRequest.UPSERT, CheckKey.of(row), value);
    }

    /** Returns the command that deletes a check's entry, or null if it has none. */
    static @Nullable Command delete(StateReader state, CheckKey key) {
        return SystemMetadata.get(state, name(key)) == null ? null : command(SystemMetadataRequest.DELETE, key, "");
    }

    /** Returns the checks that have an entry, even a void one. */
    static List<CheckKey> keys(StateReader state) {
        List<CheckKey> keys = new ArrayList<>();
        for (SystemMetadataEntry entry : SystemMetadata.withPrefix(state, PREFIX)) {
            String[] parts = entry.key().substring(PREFIX.length()).split("/", 2);
            String node = parts.length == 2 ? decode(parts[0]) : null;
            if (node != null) {
                keys.add(new CheckKey(node, parts[1]));
            }
        }
        return keys;
    }

    private static String name(CheckKey key) {
        return PREFIX + URLEncoder.encode(key.node(), UTF_8) + "/" + key.checkId();
    }

    private static String index(HealthCheck row) {
        return Long.toUnsignedString(row.raftIndex().modifyIndex());
    }

    /** Returns null for malformed text, which a restored snapshot could contain. */
    private static @Nullable String decode(String text) {
        try {
            return URLDecoder.decode(text, UTF_8);
        } catch (IllegalArgumentException malformed) {
            return null;
        }
    }

    private static Command command(String operation, CheckKey key, String value) {
        SystemMetadataEntry entry = new SystemMetadataEntry(name(key), value, new RaftIndex(0, 0));
        return new Command(
                SystemStateModule.SYSTEM_METADATA,
                new SystemMetadataRequest("", operation, entry, new WriteRequest("")));
    }
}
