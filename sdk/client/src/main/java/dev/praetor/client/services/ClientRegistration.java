package dev.praetor.client.services;

import dev.praetor.client.PraetorException;
import dev.praetor.client.Registration;
import dev.praetor.client.context.Cluster;
import dev.praetor.client.http.Addresses;
import dev.praetor.client.http.Calls;
import dev.praetor.client.http.Failures;
import dev.praetor.client.http.Futures;
import dev.praetor.client.time.ClientThread;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A service registration with failover. If its agent is unreachable for 30 seconds, it moves to the next agent and
 * deregisters from the old one when that returns. Its state is confined to the client thread.
 */
final class ClientRegistration implements Registration {

    private static final System.Logger LOG = System.getLogger("dev.praetor.client");

    private static final Duration FAILOVER_AFTER = Duration.ofSeconds(30);
    private static final Duration FAILOVER_CHECK_INTERVAL = Duration.ofSeconds(5);

    /** Kept short because the application is usually shutting down. */
    private static final Duration DEREGISTER_TIMEOUT = Duration.ofSeconds(2);

    private final Cluster cluster;
    private final ClientThread thread;
    private final Definition definition;
    private final Map<String, Registration> open;
    private final Supplier<CompletableFuture<?>> end = this::end;
    private final Thread atShutdown = new Thread(this::close, "praetor-client-shutdown");
    private final CompletableFuture<Boolean> first = new CompletableFuture<>();

    private int number;
    private AgentRegistration home;
    private boolean closed;

    /** @param open the client's registrations by ID; this one is in it until it is closed */
    ClientRegistration(Cluster cluster, Definition definition, Map<String, Registration> open) {
        this.open = open;
        this.cluster = cluster;
        this.thread = cluster.agents().thread();
        this.definition = definition;
        this.number = cluster.agents().addresses().latest();
        this.home = new AgentRegistration(cluster, addresses().get(number), definition, false);
        cluster.resources().add(end);
        open.put(definition.id(), this);
        Futures.whenDone(home.first(), (done, refused) -> {
            if (refused == null) {
                first.complete(true);
            } else {
                first.completeExceptionally(refused);
            }
        });
        cluster.agents().exchanges().endAtClose(first);
        thread.execute(() -> {
            home.register();
            scheduleFailoverCheck();
        });
    }

    private Addresses addresses() {
        return cluster.agents().addresses();
    }

    /**
     * Waits for the agent's response, up to the call timeout.
     *
     * @throws PraetorException if the agent rejects the service; the registration is then closed
     */
    void awaitFirst() {
        try {
            Calls.await(first.copy()
                    .completeOnTimeout(false, cluster.agents().limit().toMillis(), TimeUnit.MILLISECONDS));
        } catch (PraetorException refused) {
            close();
            throw refused;
        }
    }

    private void scheduleFailoverCheck() {
        if (addresses().size() > 1 && !closed) {
            thread.after(FAILOVER_CHECK_INTERVAL, this::failOverIfUnreachable);
        }
    }

    private void failOverIfUnreachable() {
        if (!closed && home.silence().compareTo(FAILOVER_AFTER) >= 0) {
            home.leaveLater();
            number++;
            home = new AgentRegistration(cluster, addresses().get(number), definition, true);
            home.register();
        }
        scheduleFailoverCheck();
    }

    @Override
    public String id() {
        return definition.id();
    }

    @Override
    public Registration untilShutdown() {
        Runtime.getRuntime().addShutdownHook(atShutdown);
        return this;
    }

    /** Starts deregistering the service. */
    private CompletableFuture<?> end() {
        CompletableFuture<Object> gone = new CompletableFuture<>();
        thread.execute(() -> {
            if (closed) {
                gone.complete(true);
                return;
            }
            closed = true;
            Futures.whenDone(home.leave(DEREGISTER_TIMEOUT), (response, failure) -> {
                if (failure != null) {
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "failed to deregister " + id() + "; the cluster will remove it within two minutes: "
                                    + Failures.words(failure));
                }
                gone.complete(true);
            });
        });
        return gone;
    }

    @Override
    public void close() {
        cluster.resources().remove(end);
        open.remove(id(), this);
        if (!Thread.currentThread().equals(atShutdown)) {
            removeShutdownHook();
        }
        CompletableFuture<?> gone = end();
        cluster.agents().exchanges().endAtClose(gone);
        try {
            Calls.await(gone);
        } catch (PraetorException clientClosed) {
            // Closing the client has already deregistered the service.
        }
    }

    private void removeShutdownHook() {
        try {
            Runtime.getRuntime().removeShutdownHook(atShutdown);
        } catch (IllegalStateException alreadyEnding) {
            // The JVM is shutting down. The hook will run and do nothing.
        }
    }
}
