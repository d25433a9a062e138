package dev.praetor.interop.fault.workload;

import dev.praetor.interop.fault.check.Timeline.Change;
import dev.praetor.interop.fault.cluster.Cluster;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Streams the history, and resumes on a random server every few seconds. Owned by its thread. */
final class HistoryFollower implements Client {

    static final String PATH = "/v1/praetor/history?kind=key&prefix=" + TimelineClient.ROOT;

    private final String parameters;
    private final Connections connections;
    private final SplittableRandom random;
    private final Queue<Change> changes = new ConcurrentLinkedQueue<>();
    private long lastId;

    HistoryFollower(boolean stale, Cluster cluster, SplittableRandom random) {
        this.parameters = stale ? "&since=1&stale" : "&since=1";
        this.connections = new Connections(ClientRoute.direct(cluster));
        this.random = random;
    }

    /** Returns the records in the order of their arrival. Thread-safe. */
    List<Change> changes() {
        return List.copyOf(changes);
    }

    @Override
    public boolean step() {
        EventStream.follow(connections.any(random), PATH + parameters, lastId, event -> {
            lastId = event.id();
            changes.addAll(TimelineJson.changes(event.data()));
        });
        return true;
    }

    @Override
    public void close() {
        connections.close();
    }
}
