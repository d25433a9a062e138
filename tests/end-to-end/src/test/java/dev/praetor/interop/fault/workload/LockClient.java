package dev.praetor.interop.fault.workload;

import dev.praetor.interop.fault.check.LockCall;
import dev.praetor.interop.fault.check.LockResponse;
import dev.praetor.interop.fault.check.Operation;
import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.HttpResponse;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A client that acquires and releases locks, using one session per lock, and records its history. Owned by its thread.
 */
final class LockClient implements Client {

    private static final Pattern ID = Pattern.compile("\"ID\": ?\"([^\"]+)\"");

    private final int number;
    private final int servers;
    private final Connections connections;
    private final SplittableRandom random;
    private final Groups locks;
    private final History<LockCall, LockResponse> history;
    private final Map<String, String> sessions = new HashMap<>();

    LockClient(int number, ClientRoute route, SplittableRandom random, Groups locks, Tally tally) {
        this.number = number;
        this.servers = route.requested().layout().servers();
        this.connections = new Connections(route);
        this.random = random;
        this.locks = locks;
        this.history = new History<>(number, route.tally(tally));
    }

    List<Operation<LockCall, LockResponse>> history() {
        return history.operations();
    }

    @Override
    public boolean step() {
        String lock = locks.at(random.nextInt(locks.size()));
        String session = sessions.get(lock);
        if (session == null) {
            return createSession(lock);
        }
        int choice = random.nextInt(100);
        if (choice < 35) {
            return perform(new LockCall.Acquire(lock, session));
        }
        if (choice < 70) {
            return perform(new LockCall.Release(lock, session));
        }
        if (choice < 95) {
            return readHolder(lock);
        }
        // Never reuse this session, whatever the outcome.
        sessions.remove(lock);
        return perform(new LockCall.Destroy(lock, session));
    }

    /** Reads a lock's holder and adds the read to the history. Returns false if there was no response. */
    boolean readHolder(String lock) {
        return perform(new LockCall.ReadHolder(lock));
    }

    /**
     * Creates a session on a permanent node with no checks, lock-delay or TTL, so it ends only when destroyed. A
     * session leaked by a lost response is harmless.
     */
    private boolean createSession(String lock) {
        HttpConnection connection = connections.any(random);
        Outcome outcome = Outcome.of(() -> connection.put(
                "/v1/session/create",
                "{\"Node\":\"s" + (1 + number % servers)
                        + "\",\"LockDelay\":\"0s\",\"NodeChecks\":[],\"Checks\":[],\"Behavior\":\"release\"}"));
        if (outcome instanceof Outcome.Answered(HttpResponse response)) {
            Matcher id = ID.matcher(response.body());
            if (id.find()) {
                sessions.put(lock, id.group(1));
                return true;
            }
        }
        return false;
    }

    private boolean perform(LockCall call) {
        HttpConnection connection = connections.any(random);
        Outcome outcome = history.add(
                call.getClass().getSimpleName(),
                call,
                () -> send(connection, call),
                httpResponse -> parseResponse(call, httpResponse));
        if (outcome instanceof Outcome.Unknown && !(call instanceof LockCall.ReadHolder)) {
            locks.recordUnknown(call.lock());
        }
        return outcome instanceof Outcome.Answered;
    }

    private static HttpResponse send(HttpConnection connection, LockCall call) throws IOException {
        String path = "/v1/kv/" + call.lock();
        return switch (call) {
            case LockCall.Acquire acquire -> connection.put(path + "?acquire=" + acquire.session(), acquire.session());
            case LockCall.Release release -> connection.put(path + "?release=" + release.session(), release.session());
            case LockCall.Destroy destroy -> connection.put("/v1/session/destroy/" + destroy.session(), "");
            case LockCall.ReadHolder _ -> connection.get(path + "?consistent");
        };
    }

    private static LockResponse parseResponse(LockCall call, HttpResponse response) {
        return switch (call) {
            case LockCall.Acquire _, LockCall.Release _ ->
                new LockResponse.Changed(Boolean.parseBoolean(response.body().strip()));
            case LockCall.Destroy _ -> new LockResponse.Destroyed();
            case LockCall.ReadHolder _ ->
                response.status() == 404
                        ? new LockResponse.Holder("", 0)
                        : new LockResponse.Holder(KvJson.session(response.body()), KvJson.lockIndex(response.body()));
        };
    }

    @Override
    public void close() {
        connections.close();
    }
}
