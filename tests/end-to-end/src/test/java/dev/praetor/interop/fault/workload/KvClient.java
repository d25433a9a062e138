package dev.praetor.interop.fault.workload;

import dev.praetor.interop.fault.check.KvCall;
import dev.praetor.interop.fault.check.KvEntry;
import dev.praetor.interop.fault.check.KvResponse;
import dev.praetor.interop.fault.check.Operation;
import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.HttpResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A client that reads and writes a few groups of three keys through random servers and records its history. Owned by
 * its thread.
 */
final class KvClient implements Client {

    static final int KEYS = 3;

    private final int number;
    private final Connections connections;
    private final SplittableRandom random;
    private final Groups groups;
    private final History<KvCall, KvResponse> history;
    private final History<KvCall, KvResponse> defaultReads;
    private final Map<String, KvEntry> known = new HashMap<>();
    private int values;

    KvClient(int number, ClientRoute route, SplittableRandom random, Groups groups, Tally tally) {
        this.number = number;
        this.connections = new Connections(route);
        this.random = random;
        this.groups = groups;
        this.history = new History<>(number, route.tally(tally));
        this.defaultReads = new History<>(number, route.tally(tally));
    }

    /** Returns all writes and all {@code ?consistent} reads. */
    List<Operation<KvCall, KvResponse>> history() {
        return history.operations();
    }

    /** Returns the reads in the default consistency mode. */
    List<Operation<KvCall, KvResponse>> defaultReads() {
        return defaultReads.operations();
    }

    @Override
    public boolean step() {
        String group = groups.at(random.nextInt(groups.size()));
        KvCall call = call(group);
        boolean consistent = !(call instanceof KvCall.Get) || random.nextInt(4) != 0;
        return perform(call, consistent);
    }

    /** Reads a whole group and adds the read to the history. Returns false if there was no response. */
    boolean readAll(String group) {
        return perform(new KvCall.ListGroup(group), true);
    }

    private KvCall call(String group) {
        String key = "k" + random.nextInt(KEYS);
        KvEntry lastSeen = known.get(group + "/" + key);
        int choice = random.nextInt(100);
        if (choice < 40) {
            return new KvCall.Get(group, key);
        }
        if (choice < 45) {
            return new KvCall.ListGroup(group);
        }
        if (choice < 62) {
            return new KvCall.Put(group, key, value());
        }
        if (choice < 80) {
            return new KvCall.Swap(group, key, lastSeen, value());
        }
        if (choice < 84) {
            return new KvCall.Delete(group, key);
        }
        if (choice < 88 && lastSeen != null) {
            return new KvCall.DeleteSwap(group, key, lastSeen);
        }
        return new KvCall.Transaction(group, steps(group));
    }

    private String value() {
        return "c" + number + "-" + values++;
    }

    private List<KvCall.Step> steps(String group) {
        List<KvCall.Step> steps = new ArrayList<>();
        for (int number = 0; number < KEYS; number++) {
            String key = "k" + number;
            KvEntry lastSeen = known.get(group + "/" + key);
            int choice = random.nextInt(8);
            if (choice < 2) {
                steps.add(new KvCall.Step.Write(key, value()));
            } else if (choice < 4 && lastSeen != null) {
                steps.add(new KvCall.Step.WriteIf(key, lastSeen, value()));
            } else if (choice == 4 && lastSeen != null) {
                steps.add(new KvCall.Step.Check(key, lastSeen));
            } else if (choice == 5) {
                steps.add(new KvCall.Step.Read(key));
            } else if (choice == 6 && random.nextInt(3) == 0) {
                steps.add(new KvCall.Step.Remove(key));
            }
        }
        return steps.isEmpty() ? List.of(new KvCall.Step.Write("k0", value())) : steps;
    }

    private boolean perform(KvCall call, boolean consistent) {
        HttpConnection connection = connections.any(random);
        Outcome outcome = (consistent ? history : defaultReads)
                .add(
                        call.getClass().getSimpleName() + (consistent ? "" : " (default)"),
                        call,
                        () -> send(connection, call, consistent),
                        httpResponse -> remember(call, parseResponse(call, httpResponse)));
        boolean reads = call instanceof KvCall.Get || call instanceof KvCall.ListGroup;
        if (outcome instanceof Outcome.Unknown && !reads) {
            groups.recordUnknown(call.group());
        }
        return outcome instanceof Outcome.Answered;
    }

    private static HttpResponse send(HttpConnection connection, KvCall call, boolean consistent) throws IOException {
        String path = "/v1/kv/" + call.group() + "/";
        return switch (call) {
            case KvCall.Get get -> connection.get(path + get.key() + (consistent ? "?consistent" : ""));
            case KvCall.ListGroup _ -> connection.get(path + "?recurse&consistent");
            case KvCall.Put put -> connection.put(path + put.key(), put.value());
            case KvCall.Swap swap -> connection.put(path + swap.key() + "?cas=" + index(swap.expected()), swap.value());
            case KvCall.Delete delete -> connection.delete(path + delete.key());
            case KvCall.DeleteSwap swap -> connection.delete(path + swap.key() + "?cas=" + index(swap.expected()));
            case KvCall.Transaction transaction ->
                connection.put(
                        "/v1/txn?consistent",
                        transaction.steps().stream()
                                .map(step -> step(transaction.group(), step))
                                .collect(Collectors.joining(",", "[", "]")));
        };
    }

    private static long index(@Nullable KvEntry expected) {
        return expected == null ? 0 : expected.index();
    }

    private static String step(String group, KvCall.Step step) {
        String key = "\"Key\":\"" + group + "/" + step.key() + "\"";
        String rest = switch (step) {
            case KvCall.Step.Read _ -> "\"Verb\":\"get\"";
            case KvCall.Step.Write write -> "\"Verb\":\"set\",\"Value\":\"" + KvJson.base64(write.value()) + "\"";
            case KvCall.Step.WriteIf write ->
                "\"Verb\":\"cas\",\"Index\":" + write.expected().index() + ",\"Value\":\""
                        + KvJson.base64(write.value()) + "\"";
            case KvCall.Step.Check check ->
                "\"Verb\":\"check-index\",\"Index\":" + check.expected().index();
            case KvCall.Step.Remove _ -> "\"Verb\":\"delete\"";
        };
        return "{\"KV\":{" + rest + "," + key + "}}";
    }

    private static KvResponse parseResponse(KvCall call, HttpResponse response) {
        return switch (call) {
            case KvCall.Get get ->
                new KvResponse.Found(
                        response.status() == 404
                                ? Optional.empty()
                                : Optional.of(entry(KvJson.entries(response.body()), get.key(), response)));
            case KvCall.ListGroup _ ->
                new KvResponse.Listed(response.status() == 404 ? Map.of() : KvJson.entries(response.body()));
            case KvCall.Put _, KvCall.Delete _ -> {
                if (!response.body().strip().equals("true")) {
                    throw new IllegalStateException(call + ": " + response);
                }
                yield new KvResponse.Done();
            }
            case KvCall.Swap _, KvCall.DeleteSwap _ ->
                new KvResponse.Swapped(Boolean.parseBoolean(response.body().strip()));
            case KvCall.Transaction transaction ->
                response.status() == 409 ? new KvResponse.RolledBack() : committed(transaction, response);
        };
    }

    private static KvEntry entry(Map<String, KvEntry> entries, String key, HttpResponse response) {
        KvEntry entry = entries.get(key);
        if (entry == null) {
            throw new IllegalStateException("no " + key + " in " + response);
        }
        return entry;
    }

    /** Results of writes and checks contain the index but not the value, so the value comes from the request. */
    private static KvResponse committed(KvCall.Transaction transaction, HttpResponse response) {
        Map<String, KvEntry> returned = KvJson.entries(response.body());
        Map<String, KvEntry> entries = new TreeMap<>();
        for (KvCall.Step step : transaction.steps()) {
            KvEntry entry = returned.get(step.key());
            if (entry != null) {
                String value = switch (step) {
                    case KvCall.Step.Read _, KvCall.Step.Remove _ -> entry.value();
                    case KvCall.Step.Write write -> write.value();
                    case KvCall.Step.WriteIf write -> write.value();
                    case KvCall.Step.Check check -> check.expected().value();
                };
                entries.put(step.key(), new KvEntry(value, entry.index()));
            }
        }
        return new KvResponse.Committed(entries);
    }

    /**
     * Remembers the returned entries for later conditional writes. Stale entries are kept so that failed writes are
     * tested too.
     */
    private KvResponse remember(KvCall call, KvResponse response) {
        switch (response) {
            case KvResponse.Found(Optional<KvEntry> entry) -> {
                String key = call.group() + "/" + ((KvCall.Get) call).key();
                entry.ifPresentOrElse(returned -> known.put(key, returned), () -> known.remove(key));
            }
            case KvResponse.Listed(Map<String, KvEntry> entries) ->
                entries.forEach((key, entry) -> known.put(call.group() + "/" + key, entry));
            case KvResponse.Committed(Map<String, KvEntry> entries) ->
                entries.forEach((key, entry) -> known.put(call.group() + "/" + key, entry));
            case KvResponse.Done _, KvResponse.Swapped _, KvResponse.RolledBack _ -> {}
        }
        return response;
    }

    @Override
    public void close() {
        connections.close();
    }
}
