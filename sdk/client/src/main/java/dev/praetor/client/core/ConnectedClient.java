package dev.praetor.client.core;

import dev.praetor.client.Acl;
import dev.praetor.client.ConfigEntries;
import dev.praetor.client.Configuration;
import dev.praetor.client.EndedException;
import dev.praetor.client.Events;
import dev.praetor.client.History;
import dev.praetor.client.Keys;
import dev.praetor.client.Locks;
import dev.praetor.client.Nodes;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.PreparedQueries;
import dev.praetor.client.RawResponse;
import dev.praetor.client.Registration;
import dev.praetor.client.Services;
import dev.praetor.client.Transaction;
import dev.praetor.client.admin.ClientAcl;
import dev.praetor.client.admin.ClientConfigEntries;
import dev.praetor.client.admin.ClientEvents;
import dev.praetor.client.admin.ClientQueries;
import dev.praetor.client.configuration.ClientConfiguration;
import dev.praetor.client.configuration.ValueCache;
import dev.praetor.client.context.AsyncCall;
import dev.praetor.client.context.Cluster;
import dev.praetor.client.history.ClientHistory;
import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.http.Request;
import dev.praetor.client.http.RetryPolicy;
import dev.praetor.client.keys.ClientKeys;
import dev.praetor.client.keys.ClientTransaction;
import dev.praetor.client.locks.ClientLocks;
import dev.praetor.client.services.ClientNodes;
import dev.praetor.client.services.ClientServices;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A client, or a view of it for another datacenter, for stale reads or of the past. Thread-safe.
 *
 * @param registrations the open registrations by service ID
 * @param onClose the close action; a no-op for a view
 */
record ConnectedClient(Cluster cluster, ValueCache values, Map<String, Registration> registrations, Runnable onClose)
        implements PraetorClient {

    @Override
    public Keys keys() {
        return new ClientKeys(cluster);
    }

    @Override
    public Services services() {
        return new ClientServices(cluster, registrations);
    }

    @Override
    public Configuration configuration(String prefix) {
        return new ClientConfiguration(cluster.requirePresent(), values, prefix);
    }

    @Override
    public Locks locks() {
        return new ClientLocks(cluster.requirePresent().withStale(false));
    }

    @Override
    public Nodes nodes() {
        return new ClientNodes(cluster);
    }

    @Override
    public Events events() {
        return new ClientEvents(cluster);
    }

    @Override
    public PreparedQueries queries() {
        return new ClientQueries(cluster);
    }

    @Override
    public ConfigEntries configEntries() {
        return new ClientConfigEntries(cluster);
    }

    @Override
    public Acl acl() {
        return new ClientAcl(cluster);
    }

    @Override
    public RawResponse request(String method, String path, byte[] body) {
        // Both are written to the request line as they are. The message omits the path, which may contain a token.
        if (!method.matches("[A-Z]+")
                || !path.matches("/[\\w.~:/?@!$&'()*+,;=%-]*")
                || path.matches(".*%(?!\\p{XDigit}{2}).*")) {
            throw new IllegalArgumentException(
                    "Expected an uppercase method and a percent-encoded path, such as GET /v1/agent/members?wan.");
        }
        Request request = cluster.inDatacenter(new Request(method, path, body.clone()));
        AgentResponse response = cluster.requireTime(
                cluster.calls().callRaw(request, request.isRead() ? RetryPolicy.ALWAYS : RetryPolicy.NEVER));
        return new RawResponse(response.status(), response.headers(), response.body());
    }

    @Override
    public Transaction transaction() {
        return new ClientTransaction(cluster);
    }

    @Override
    public <T> CompletableFuture<T> async(Supplier<? extends T> calls) {
        return cluster.isClosed()
                ? CompletableFuture.failedFuture(new EndedException("The client is closed."))
                : AsyncCall.run(calls, cluster.workers());
    }

    @Override
    public PraetorClient datacenter(String name) {
        return new ConnectedClient(cluster.withDatacenter(name), values, registrations, () -> {});
    }

    @Override
    public PraetorClient stale() {
        return new ConnectedClient(cluster.withStale(true), values, registrations, () -> {});
    }

    @Override
    public PraetorClient at(Instant time) {
        return new ConnectedClient(cluster.withTime(time), values, registrations, () -> {});
    }

    @Override
    public History history() {
        return new ClientHistory(cluster.requirePresent());
    }

    @Override
    public Status status() {
        return StatusProbe.of(cluster);
    }

    @Override
    public void close() {
        onClose.run();
    }

    @Override
    public String toString() {
        return "client of " + cluster.agents().addresses();
    }
}
