package dev.praetor.server.replicas;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.time.Clock;
import dev.praetor.model.replicas.HashResponse;
import dev.praetor.model.replicas.ReplicaDifference;
import dev.praetor.model.replicas.ReplicaReport;
import dev.praetor.model.replicas.ReplicaResult;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The last comparison that this server took part in, and the differences that earlier ones found. Thread-safe. */
final class Results {
    /** A repair can take less time than a scrape interval, so a resolved difference stays visible for this long. */
    static final Duration RETENTION = Duration.ofMinutes(15);

    private record Entry(ReplicaDifference difference, long changedNanos) {}

    private final Clock clock;

    /** By node ID. */
    @GuardedBy("this")
    private final Map<String, Entry> differences = new TreeMap<>();

    @GuardedBy("this")
    private ReplicaReport last = ReplicaReport.withoutResult(ReplicaReport.NONE, 0);

    @GuardedBy("this")
    private Set<String> incarnations = Set.of();

    @GuardedBy("this")
    private long lastNanos;

    Results(Clock clock) {
        this.clock = clock;
    }

    /** Ignores a comparison that a later one has overtaken. */
    synchronized void add(long index, List<Replica> replicas) {
        if (index < last.index()) {
            return;
        }
        Verdict verdict = new Verdict(replicas);
        lastNanos = clock.nanoTime();
        last = new ReplicaReport(
                verdict.status(), index, Instant.ofEpochMilli(clock.wallMillis()), verdict.results(), List.of());
        incarnations = readyIncarnations(replicas);
        for (Map.Entry<String, Entry> entry : differences.entrySet()) {
            ReplicaDifference old = entry.getValue().difference();
            boolean resolved = verdict.result(entry.getKey())
                    .map(result -> result.is(ReplicaResult.AGREES)
                            && !verdict.majority().isEmpty())
                    .orElse(true);
            if (resolved && !old.resolved()) {
                entry.setValue(new Entry(
                        new ReplicaDifference(old.node(), old.tables(), old.index(), old.disputed(), true), lastNanos));
            }
        }
        for (ReplicaResult result : last.servers()) {
            if (!result.tables().isEmpty()) {
                var difference = new ReplicaDifference(
                        result.node(), result.tables(), index, result.is(ReplicaResult.DISPUTED), false);
                differences.put(result.id(), new Entry(difference, lastNanos));
            }
        }
    }

    synchronized ReplicaReport report() {
        long now = clock.nanoTime();
        differences
                .values()
                .removeIf(entry -> entry.difference().resolved() && now - entry.changedNanos() > RETENTION.toNanos());
        return new ReplicaReport(
                last.status(),
                last.index(),
                last.time(),
                last.servers(),
                differences.values().stream().map(Entry::difference).toList());
    }

    /** Returns whether the interval has passed since the last comparison, or a server has joined or restarted. */
    synchronized boolean isOutdated(Duration interval, List<Replica> current) {
        return clock.nanoTime() - lastNanos >= interval.toNanos()
                || !incarnations.containsAll(readyIncarnations(current));
    }

    private static Set<String> readyIncarnations(List<Replica> replicas) {
        return replicas.stream()
                .map(Replica::response)
                .filter(HashResponse::ready)
                .map(HashResponse::incarnation)
                .collect(Collectors.toSet());
    }
}
