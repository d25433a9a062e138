package dev.praetor.interop.fault.workload;

import dev.praetor.interop.fault.cluster.HttpAnswer;
import dev.praetor.interop.fault.cluster.HttpLine;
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
    private static final int MOST_PRESENT = 10;

    /** The expected text of a deleted object. */
    private static final String DELETED = "";

    private final Lines lines;
    private final SplittableRandom random;
    private final Tally tally;
    private final List<Made> present = new ArrayList<>();

    /** The expected text of each object, by path. */
    private final Map<String, String> acknowledged = new TreeMap<>();

    /** An existing object, with its name and its API path. */
    private record Made(SharedKind kind, String name, String path) {}

    SharedClient(Way way, SplittableRandom random, Tally tally) {
        this.lines = new Lines(way);
        this.random = random;
        this.tally = tally;
    }

    @Override
    public boolean step() {
        int choice = random.nextInt(10);
        if (present.isEmpty() || choice < 5 && present.size() < MOST_PRESENT) {
            return make(KINDS.get(random.nextInt(KINDS.size())));
        }
        Made made = present.remove(random.nextInt(present.size()));
        acknowledged.remove(made.path());
        return choice < 8 ? change(made) : delete(made);
    }

    private boolean make(SharedKind kind) {
        String text = text();
        String name = kind.name().toLowerCase(Locale.ROOT) + "-" + text;
        Optional<String> answer = send(line -> line.put(kind.pathToMake(), kind.body(name, text)));
        answer.ifPresent(body -> {
            Matcher key =
                    Pattern.compile("\"" + kind.key() + "\": ?\"([^\"]+)\"").matcher(body);
            keep(new Made(kind, name, kind.folder() + (key.find() ? key.group(1) : name)), text);
        });
        return answer.isPresent();
    }

    private boolean change(Made made) {
        String text = text();
        Optional<String> answer = send(line ->
                line.put(made.kind().pathToChange(made.path()), made.kind().body(made.name(), text)));
        answer.ifPresent(_ -> keep(made, text));
        return answer.isPresent();
    }

    private boolean delete(Made made) {
        Optional<String> answer = send(line -> line.delete(made.path()));
        answer.ifPresent(_ -> acknowledged.put(made.path(), DELETED));
        return answer.isPresent();
    }

    private void keep(Made made, String text) {
        present.add(made);
        acknowledged.put(made.path(), text);
    }

    /** Returns a unique string. */
    private String text() {
        return Long.toHexString(random.nextLong());
    }

    /** Sends a request to a random server. Returns the response body, or empty if the outcome is unknown. */
    private Optional<String> send(Sent sent) {
        HttpLine line = lines.any(random);
        Outcome outcome = Outcome.of(() -> sent.over(line));
        if (!(outcome instanceof Outcome.Answered(HttpAnswer answer))) {
            tally.count("Shared unknown");
            return Optional.empty();
        }
        if (!answer.ok()) {
            throw new IllegalStateException("status " + answer.status() + ": " + answer.body());
        }
        tally.count("Shared answered");
        return Optional.of(answer.body());
    }

    private interface Sent {
        HttpAnswer over(HttpLine line) throws IOException;
    }

    /** Returns the acknowledged writes that the primary datacenter does not reflect. */
    List<String> missing(SharedObjects there) {
        return acknowledged.entrySet().stream()
                .filter(each -> !there.shows(each.getKey(), each.getValue()))
                .map(each -> each.getKey() + " has to show '" + each.getValue() + "'")
                .toList();
    }

    @Override
    public void close() {
        lines.close();
    }
}
