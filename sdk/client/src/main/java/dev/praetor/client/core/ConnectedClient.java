package dev.praetor.client.core;

import dev.praetor.client.Configuration;
import dev.praetor.client.Keys;
import dev.praetor.client.Locks;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.Services;
import dev.praetor.client.Transaction;
import dev.praetor.client.configuration.ClientConfiguration;
import dev.praetor.client.keys.ClientKeys;
import dev.praetor.client.keys.ClientTransaction;
import dev.praetor.client.locks.ClientLocks;
import dev.praetor.client.services.ClientServices;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A client, or a view of it for another datacenter. Immutable.
 *
 * @param end the close action; a no-op for a view
 */
record ConnectedClient(Cluster cluster, Runnable end) implements PraetorClient {

    @Override
    public Keys keys() {
        return new ClientKeys(cluster);
    }

    @Override
    public Services services() {
        return new ClientServices(cluster);
    }

    @Override
    public Configuration configuration(String prefix) {
        return new ClientConfiguration(cluster, prefix);
    }

    @Override
    public Locks locks() {
        return new ClientLocks(cluster);
    }

    @Override
    public Transaction transaction() {
        return new ClientTransaction(cluster);
    }

    @Override
    public <T> CompletableFuture<T> async(Supplier<? extends T> calls) {
        return AsyncCall.run(calls, cluster.workers());
    }

    @Override
    public PraetorClient datacenter(String name) {
        return new ConnectedClient(cluster.in(name), () -> {});
    }

    @Override
    public Status status() {
        return StatusProbe.of(cluster);
    }

    @Override
    public void close() {
        end.run();
    }

    @Override
    public String toString() {
        return "client of " + cluster.agents().addresses();
    }
}
