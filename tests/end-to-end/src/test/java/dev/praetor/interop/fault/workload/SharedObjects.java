package dev.praetor.interop.fault.workload;

import dev.praetor.base.json.JsonTree;
import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.HttpResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * All replicated objects in one datacenter.
 *
 * @param byPath the objects by API path, without their Raft indexes, which differ between datacenters
 */
public record SharedObjects(Map<String, Map<?, ?>> byPath) {

    /**
     * Reads the objects from the list endpoints, which omit some fields. Sends only a few requests to the first server,
     * which forwards them to the leader.
     */
    public static SharedObjects readLists(Cluster cluster) throws IOException {
        Map<String, Map<?, ?>> byPath = new TreeMap<>();
        try (HttpConnection connection = cluster.connect(cluster.servers().getFirst())) {
            for (SharedKind kind : SharedKind.values()) {
                for (Object each : (List<?>) read(connection, kind.list())) {
                    Map<?, ?> listed = (Map<?, ?>) each;
                    byPath.put(kind.pathPrefix() + listed.get(kind.key()), withoutIndexes(listed));
                }
            }
        }
        return new SharedObjects(byPath);
    }

    /** Reads each object in full. */
    public static SharedObjects readAll(Cluster cluster) throws IOException {
        Map<String, Map<?, ?>> byPath = new TreeMap<>();
        try (HttpConnection connection = cluster.connect(cluster.servers().getFirst())) {
            for (String path : readLists(cluster).byPath().keySet()) {
                byPath.put(path, withoutIndexes((Map<?, ?>) read(connection, path)));
            }
        }
        return new SharedObjects(byPath);
    }

    private static Map<?, ?> withoutIndexes(Map<?, ?> object) {
        object.remove("CreateIndex");
        object.remove("ModifyIndex");
        return object;
    }

    private static Object read(HttpConnection connection, String path) throws IOException {
        HttpResponse response = connection.get(path);
        if (!response.ok()) {
            throw new IOException(path + ": " + response);
        }
        return Objects.requireNonNull(JsonTree.parse(response.body().getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns whether the object contains the text or, if the text is empty, whether the object is absent. */
    boolean matches(String path, String text) {
        Map<?, ?> found = byPath.get(path);
        return text.isEmpty()
                ? found == null
                : found != null && found.toString().contains(text);
    }
}
