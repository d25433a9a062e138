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

    private final Connections lines;
    private final SplittableRandom random;
    private final Tally tally;
    private final List<CreatedObject> present = new ArrayList<>();

    /** The expected text of each object, by path. */
    private final Map<String, String> acknowledged = new TreeMap<>();

    /** An existing object, with its name and its API path. */
    private record CreatedObject(SharedKind kind, String name, String path) {}

    SharedClient(ClientRoute way, SplittableRandom random, Tally tally) {
        this.lines = new Connections(way);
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
        return choice < 8 ? change(created) : delete(created);
    }

    private boolean create(SharedKind kind) {
        String text = text();
        String name = kind.name().toLowerCase(Locale.ROOT) + "-" + text;
        Optional<String> response = send(line -> line.put(kind.pathToCreate(), kind.body(name, text)));
        response.ifPresent(body -> {
            Matcher key =
                    Pattern.compile("\"" + kind.key() + "\": ?\"([^\"]+)\"").matcher(body);
            keep(new CreatedObject(kind, name, kind.directory() + (key.find() ? key.group(1) : name)), text);
        });
        return response.isPresent();
    }

    private boolean change(CreatedObject created) {
        String text = text();
        Optional<String> response = send(line -> line.put(
                created.kind().pathToChange(created.path()), created.kind().body(created.name(), text)));
        response.ifPresent(_ -> keep(created, text));
        return response.isPresent();
    }

    private boolean delete(CreatedObject created) {
        Optional<String> response = send(line -> line.delete(created.path()));
        response.ifPresent(_ -> acknowledged.put(created.path(), DELETED));
        return response.isPresent();
    }

    private void keep(CreatedObject created, String text) {
        present.add(created);
        acknowledged.put(created.path(), text);
    }

    /** Returns a unique string. */
    private String text() {
        return Long.toHexString(random.nextLong());
    }

    /** Sends a request to a random server. Returns the response body, or empty if the outcome is unknown. */
    private Optional<String> send(Sent sent) {
        HttpConnection line = lines.any(random);
        Outcome outcome = Outcome.of(() -> sent.over(line));
        if (!(outcome instanceof Outcome.Answered(HttpResponse response))) {
            tally.count("Shared unknown");
            return Optional.empty();
        }
        if (!response.ok()) {
            throw new IllegalStateException("status " + response.status() + ": " + response.body());
        }
        tally.count("Shared answered");
        return Optional.of(response.body());
    }

    private interface Sent {
        HttpResponse over(HttpConnection line) throws IOException;
    }

    /** Returns the acknowledged writes that the primary datacenter does not reflect. */
    List<String> missing(SharedObjects present) {
        return acknowledged.entrySet().stream()
                .filter(each -> !present.shows(each.getKey(), each.getValue()))
                .map(each -> each.getKey() + " has to show '" + each.getValue() + "'")
                .toList();
    }

    @Override
    public void close() {
        lines.close();
    }
}
