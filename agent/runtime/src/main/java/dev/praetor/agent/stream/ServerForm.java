package dev.praetor.agent.stream;

import dev.praetor.base.Lists;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.state.table.HeapSize;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The nodes and services of a view as a read from a server returns them. A stream loses details that show in JSON: it
 * turns {@code "Meta": {}} into {@code null}, and does not say how servers sort the instances. One read supplies them
 * until a node or service is registered or changed. Check updates, which are most events, need no new read. Immutable.
 */
final class ServerForm {

    /** The estimated size in bytes of an entry, without the node and service. */
    private static final int ROW_BYTES = 224;

    /** Identifies the content of an instance's node and service. */
    private record Version(String node, String serviceId, long nodeIndex, long serviceIndex) {

        static Version of(CheckServiceNode instance) {
            Node node = Objects.requireNonNull(instance.node());
            NodeService service = Objects.requireNonNull(instance.service());
            return new Version(
                    node.node(),
                    service.id(),
                    node.raftIndex().modifyIndex(),
                    service.raftIndex().modifyIndex());
        }
    }

    /** Holds the node and the service only if the streamed ones differ. */
    private record Row(
            int position, @Nullable Node node, @Nullable NodeService service) {}

    private final Map<Version, Row> rows = new HashMap<>();
    private final long bytes;

    /** Compares the unfiltered result of a read with the view's instances, which may be from another index. */
    ServerForm(List<CheckServiceNode> read, List<CheckServiceNode> streamed) {
        Map<Version, CheckServiceNode> byVersion = new HashMap<>();
        streamed.forEach(instance -> byVersion.put(Version.of(instance), instance));
        long total = 0;
        for (CheckServiceNode instance : read) {
            Version version = Version.of(instance);
            CheckServiceNode other = byVersion.get(version);
            Row row = new Row(
                    rows.size(),
                    other != null && Objects.equals(other.node(), instance.node()) ? null : instance.node(),
                    other != null && Objects.equals(other.service(), instance.service()) ? null : instance.service());
            rows.put(version, row);
            total += ROW_BYTES + HeapSize.of(row.node()) + HeapSize.of(row.service());
        }
        bytes = total;
    }

    /** Returns whether two lists have the same versions of the same instances and checks, in any order and form. */
    static boolean agree(List<CheckServiceNode> read, List<CheckServiceNode> streamed) {
        return read.size() == streamed.size() && versions(read).equals(versions(streamed));
    }

    private static Map<Version, Map<String, Long>> versions(List<CheckServiceNode> instances) {
        Map<Version, Map<String, Long>> versions = new HashMap<>();
        for (CheckServiceNode instance : instances) {
            Map<String, Long> checks = new HashMap<>();
            Lists.orEmpty(instance.checks())
                    .forEach(check ->
                            checks.put(check.checkId(), check.raftIndex().modifyIndex()));
            versions.put(Version.of(instance), checks);
        }
        return versions;
    }

    long bytes() {
        return bytes;
    }

    /** Returns streamed instances as a server would, or {@code null} if one of them was not part of the read. */
    @Nullable
    List<CheckServiceNode> apply(List<CheckServiceNode> streamed) {
        TreeMap<Integer, CheckServiceNode> ordered = new TreeMap<>();
        for (CheckServiceNode instance : streamed) {
            Row row = rows.get(Version.of(instance));
            if (row == null) {
                return null;
            }
            ordered.put(
                    row.position(),
                    row.node() == null && row.service() == null
                            ? instance
                            : new CheckServiceNode(
                                    row.node() == null ? instance.node() : row.node(),
                                    row.service() == null ? instance.service() : row.service(),
                                    instance.checks()));
        }
        return List.copyOf(ordered.values());
    }
}
