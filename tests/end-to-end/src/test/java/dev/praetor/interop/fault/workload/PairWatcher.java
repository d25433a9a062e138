package dev.praetor.interop.fault.workload;

import dev.praetor.interop.fault.check.Timeline.Claim;
import dev.praetor.interop.fault.check.Timeline.Observed;
import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.HttpResponse;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Follows the transactions' keys with blocking queries or an event stream, on changing servers. Owned by its thread. */
final class PairWatcher implements Client {

    private static final String PATH = "/v1/kv/" + TimelineClient.PAIR + "?recurse";

    private final boolean streaming;
    private final Connections connections;
    private final SplittableRandom random;
    private final Consumer<Claim> claims;
    private volatile Observed latest = new Observed("start", TimelineClient.PAIR, 0, Map.of());

    PairWatcher(boolean streaming, Cluster cluster, SplittableRandom random, Consumer<Claim> claims) {
        this.streaming = streaming;
        this.connections = new Connections(ClientRoute.direct(cluster));
        this.random = random;
        this.claims = claims;
    }

    /** Thread-safe. */
    Map<String, String> latest() {
        return latest.values();
    }

    @Override
    public boolean step() {
        HttpConnection connection = connections.any(random);
        if (streaming) {
            EventStream.follow(connection, PATH, latest.index(), this::apply);
        } else if (Outcome.of(() -> connection.get(PATH + "&consistent&wait=2s&index=" + latest.index()))
                instanceof Outcome.Answered(HttpResponse response)) {
            observe(TimelineJson.observed("blocking query", TimelineClient.PAIR, response));
        }
        return true;
    }

    private void apply(EventStream.Event event) {
        Map<String, String> values = new TreeMap<>(event.type().equals("snapshot") ? Map.of() : latest.values());
        Object rows = TimelineJson.parse(event.data());
        values.putAll(TimelineJson.values(TimelineJson.field(rows, "Put")));
        values.keySet()
                .removeAll(
                        TimelineJson.values(TimelineJson.field(rows, "Delete")).keySet());
        observe(new Observed("key stream", TimelineClient.PAIR, event.id(), values));
    }

    private void observe(Observed observed) {
        if (observed.index() < latest.index()) {
            throw new IllegalStateException(observed + " follows " + latest);
        }
        if (observed.values().size() == 1
                || Set.copyOf(observed.values().values()).size() > 1) {
            throw new IllegalStateException(observed + " shows part of a transaction");
        }
        latest = observed;
        claims.accept(observed);
    }

    @Override
    public void close() {
        connections.close();
    }
}
