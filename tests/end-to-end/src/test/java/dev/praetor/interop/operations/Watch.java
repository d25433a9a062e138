package dev.praetor.interop.operations;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;

/** Follows a service's instances or sidecars with blocking queries through one agent, and records the responses. Thread-safe. */
final class Watch implements AutoCloseable {

    record Response(long index, Facts facts) {}

    private static final Duration RETRY_DELAY = Duration.ofMillis(200);

    private final String node;
    private final String service;
    private final boolean sidecars;
    private final BlockingQueue<Response> responses = new LinkedBlockingQueue<>();
    private final Thread thread;
    private volatile Facts latest = new Facts();
    private volatile String error = "no response yet";

    Watch(Machines machines, String node, String token, String service, boolean sidecars) {
        this.node = node;
        this.service = service;
        this.sidecars = sidecars;
        thread = Thread.startVirtualThread(() -> follow(machines, token));
    }

    /** Keeps its index after an error, as applications do. */
    private void follow(Machines machines, String token) {
        long index = 0;
        while (!Thread.currentThread().isInterrupted()) {
            try {
                HttpResponse<byte[]> response =
                        machines.api(node).as(token).require("GET", path() + "?wait=10m&index=" + index, new byte[0]);
                Facts facts = new Facts();
                for (JsonNode instance : Api.parse(response)) {
                    facts.addService(instance.path("Node").path("Node").asText(), instance.path("Service"));
                    instance.path("Checks").forEach(facts::addCheck);
                }
                index = Api.index(response) < index ? 0 : Api.index(response);
                responses.add(new Response(Api.index(response), facts));
                latest = facts;
                error = "";
            } catch (UncheckedIOException | IllegalStateException failure) {
                error = failure.toString();
                LockSupport.parkNanos(RETRY_DELAY.toNanos());
            }
        }
    }

    Facts expected(Expectations expectations) {
        return expectations.health(service, sidecars);
    }

    Facts latest() {
        return latest;
    }

    /** Returns the responses since the last call. */
    List<Response> drain() {
        List<Response> drained = new ArrayList<>();
        responses.drainTo(drained);
        return drained;
    }

    private String path() {
        return (sidecars ? "health/connect/" : "health/service/") + service;
    }

    @Override
    public String toString() {
        return "watch of " + path() + " on " + node + (error.isEmpty() ? "" : " (" + error + ")");
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
