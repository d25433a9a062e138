package dev.praetor.interop.fault.workload;

import dev.praetor.interop.fault.check.Timeline.Change;
import dev.praetor.interop.fault.cluster.Cluster;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Streams the history, and resumes on a random server every few seconds. Owned by its thread. */
final class HistoryFollower implements Client {

    static final String PATH = "/v1/praetor/history?kind=key&prefix=" + TimelineClient.ROOT;

    private final String parameters;
    private final Connections connections;
    private final SplittableRandom random;
    private final Queue<Change> changes = new ConcurrentLinkedQueue<>();

    /** For each stream that started at the present, its first position and the ID of its first event. */
    private final NavigableMap<Long, Long> starts = new TreeMap<>();

    private long lastId;

    HistoryFollower(boolean stale, Cluster cluster, SplittableRandom random) {
        this.parameters = stale ? "&stale" : "";
        this.connections = new Connections(ClientRoute.direct(cluster));
        this.random = random;
    }

    /** Returns the records in the order of their arrival. Thread-safe. */
    List<Change> changes() {
        return List.copyOf(changes);
    }

    @Override
    public boolean step() {
        if (random.nextInt(3) == 0) {
            startAtThePresent();
        }
        EventStream.follow(
                connections.any(random), PATH + parameters + "&since=1", lastId, this::receive, id -> lastId = id);
        return true;
    }

    private void receive(EventStream.Event event) {
        requireAfter(lastId, event);
        Map.Entry<Long, Long> start = starts.lowerEntry(event.id());
        if (start != null && event.id() < start.getValue()) {
            throw new IllegalStateException(
                    "a stream from position " + start.getKey() + " skipped index " + event.id());
        }
        lastId = event.id();
        changes.addAll(TimelineJson.changes(event.data()));
    }

    /** Connections end before the first heartbeat, so only a stream without an index shows a position. */
    private void startAtThePresent() {
        Deque<Long> positions = new ArrayDeque<>();
        EventStream.follow(
                connections.any(random),
                PATH + parameters,
                0,
                event -> {
                    if (positions.isEmpty()) {
                        throw new IllegalStateException("a stream sent no position before index " + event.id());
                    }
                    requireAfter(positions.getLast(), event);
                    starts.putIfAbsent(positions.getFirst(), event.id());
                },
                positions::add);
    }

    private static void requireAfter(long position, EventStream.Event event) {
        if (event.id() <= position) {
            throw new IllegalStateException("a stream sent index " + event.id() + " after position " + position);
        }
    }

    @Override
    public void close() {
        connections.close();
    }
}
