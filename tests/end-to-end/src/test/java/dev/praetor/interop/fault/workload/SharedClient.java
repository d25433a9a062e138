package dev.praetor.interop.fault.workload;

import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.HttpResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A client that creates, updates and deletes replicated objects and tracks their expected final state. It never touches
 * an object again after an unanswered request, which may still take effect. Owned by its thread.
 */
final class SharedClient implements Client {

    private static final List<SharedKind> KINDS = List.of(SharedKind.values());

    /**
     * Caps the number of live objects, so that the replication backlog does not grow with the length of a partition.
     */
    private static final int MAX_PRESENT = 10;

    /** The expected text of a deleted object. */
    private static final String DELETED = "";

    private final Connections connections;
    private final SplittableRandom random;
    private final Tally tally;
    private final List<CreatedObject> present = new ArrayList<>();

    /** The expected text of each object, by path. */
    private final Map<String, String> acknowledged = new TreeMap<>();

    /** An existing object, with its name and its API path. */
    private record CreatedObject(SharedKind kind, String name, String path) {}

    SharedClient(ClientRoute route, SplittableRandom random, Tally tally) {
        this.connections = new Connections(route);
        this.random = random;
        this.tally = tally;
    }

    @Override
    public boolean step() {
        int choice = random.nextInt(10);
        if (present.isEmpty() || choice < 5 && present.size() < MAX_PRESENT) {
            return create(KINDS.get(random.nextInt(KINDS.size())));
        }
        CreatedObject created = present.remove(random.nextInt(present.size()));
        acknowledged.remove(created.path());
        return choice < 8 ? update(created) : delete(created);
    }

    private boolean create(SharedKind kind) {
        String marker = uniqueMarker();
        String name = kind.name().toLowerCase(Locale.ROOT) + "-" + marker;
        Optional<String> response = send(connection -> connection.put(kind.createPath(), kind.body(name, marker)));
        response.ifPresent(body -> {
            Matcher key =
                    Pattern.compile("\"" + kind.key() + "\": ?\"([^\"]+)\"").matcher(body);
            track(new CreatedObject(kind, name, kind.pathPrefix() + (key.find() ? key.group(1) : name)), marker);
        });
        return response.isPresent();
    }

    private boolean update(CreatedObject created) {
        String marker = uniqueMarker();
        Optional<String> response = send(connection -> connection.put(
                created.kind().updatePath(created.path()), created.kind().body(created.name(), marker)));
        response.ifPresent(_ -> track(created, marker));
        return response.isPresent();
    }

    private boolean delete(CreatedObject created) {
        Optional<String> response = send(connection -> connection.delete(created.path()));
        response.ifPresent(_ -> acknowledged.put(created.path(), DELETED));
        return response.isPresent();
    }

    private void track(CreatedObject created, String marker) {
        present.add(created);
        acknowledged.put(created.path(), marker);
    }

    /** Returns a unique string. */
    private String uniqueMarker() {
        return Long.toHexString(random.nextLong());
    }

    /** Sends a request to a random server. Returns the response body, or empty if the outcome is unknown. */
    private Optional<String> send(Request request) {
        HttpConnection connection = connections.any(random);
        Outcome outcome = Outcome.of(() -> request.send(connection));
        if (!(outcome instanceof Outcome.Answered(HttpResponse response))) {
            tally.count("Shared unknown");
            return Optional.empty();
        }
        if (!response.ok()) {
            throw new IllegalStateException("status " + response.status() + ": " + response.body());
        }
        tally.count("Shared acknowledged");
        return Optional.of(response.body());
    }

    private interface Request {
        HttpResponse send(HttpConnection connection) throws IOException;
    }

    /** Returns the acknowledged writes that the primary datacenter does not reflect. */
    List<String> missing(SharedObjects present) {
        return acknowledged.entrySet().stream()
                .filter(each -> !present.matches(each.getKey(), each.getValue()))
                .map(each -> each.getKey() + " has to show '" + each.getValue() + "'")
                .toList();
    }

    @Override
    public void close() {
        connections.close();
    }
}
