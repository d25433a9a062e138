package dev.praetor.interop.fault.workload;

import dev.praetor.interop.fault.check.KvEntry;
import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A client that writes each key once, always through the same server. Every acknowledged key must exist at the end of
 * the run. Owned by its thread.
 */
final class AppendClient implements Client {

    private static final int PER_DIRECTORY = 1000;

    private final int number;
    private final Connections connections;
    private final Tally tally;
    private final List<Integer> acknowledged = new ArrayList<>();
    private int next;

    AppendClient(int number, ClientRoute route, Tally tally) {
        this.number = number;
        this.connections = new Connections(route);
        this.tally = route.tally(tally);
    }

    @Override
    public boolean step() {
        int key = next++;
        HttpConnection connection = connections.to(number);
        Outcome outcome = Outcome.of(() -> connection.put("/v1/kv/" + directory(key) + key, "value-" + key));
        boolean answered = outcome instanceof Outcome.Answered;
        tally.count(
                answered
                        ? "Append acknowledged"
                        : outcome instanceof Outcome.NotDone ? "Append not sent" : "Append unknown");
        if (answered) {
            acknowledged.add(key);
        }
        return answered;
    }

    private String directory(int key) {
        return "acknowledged/" + number + "/" + key / PER_DIRECTORY + "/";
    }

    /** Returns the acknowledged keys that are missing or wrong, or null if the server does not respond. */
    @Nullable
    List<String> missing(HttpConnection connection) {
        List<String> missing = new ArrayList<>();
        Map<String, KvEntry> entries = Map.of();
        String loadedDirectory = "";
        for (int key : acknowledged) {
            if (!directory(key).equals(loadedDirectory)) {
                loadedDirectory = directory(key);
                String path = "/v1/kv/" + loadedDirectory + "?recurse&consistent";
                if (!(Outcome.of(() -> connection.get(path)) instanceof Outcome.Answered(HttpResponse response))) {
                    return null;
                }
                entries = KvJson.entries(response.body());
            }
            KvEntry entry = entries.get(Integer.toString(key));
            if (entry == null || !entry.value().equals("value-" + key)) {
                missing.add(directory(key) + key + " is " + entry);
            }
        }
        return missing;
    }

    int count() {
        return acknowledged.size();
    }

    @Override
    public void close() {
        connections.close();
    }
}
