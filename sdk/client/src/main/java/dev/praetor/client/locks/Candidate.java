package dev.praetor.client.locks;

import dev.praetor.client.EndedException;
import dev.praetor.client.HeldLock;
import dev.praetor.client.UncertainException;
import dev.praetor.client.UnreachableException;
import dev.praetor.client.context.Cluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Takes part in a leader election repeatedly. The leadership state and the thread are guarded by {@code this}. */
final class Candidate implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger("dev.praetor.client");

    /** Gives other candidates a chance after this one has led, and the cluster time to recover after a failure. */
    private static final Duration ELECTION_DELAY = Duration.ofSeconds(1);

    /** Each attempt creates a session, and an error such as a missing permission lasts until someone fixes it. */
    private static final Duration REJECTED_DELAY = Duration.ofSeconds(5);

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final Supplier<ClientLock> election;
    private final Consumer<HeldLock> task;
    private final BooleanSupplier clientClosed;
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private @Nullable Thread thread;
    private boolean leading;
    private boolean closed;

    private Candidate(Supplier<ClientLock> election, Consumer<HeldLock> task, BooleanSupplier clientClosed) {
        this.election = election;
        this.task = task;
        this.clientClosed = clientClosed;
    }

    /**
     * @param election blocks until this client is elected
     */
    static Candidate campaign(Cluster cluster, Supplier<ClientLock> election, Consumer<HeldLock> task) {
        if (cluster.isClosed()) {
            throw new EndedException("The client is closed.");
        }
        Candidate candidate = new Candidate(election, task, cluster::isClosed);
        cluster.workers().execute(candidate::run);
        return candidate;
    }

    private void run() {
        synchronized (this) {
            thread = Thread.currentThread();
        }
        boolean unavailable = false;
        String lastFailure = "";
        while (!isClosed()) {
            boolean repeated = false;
            try (ClientLock lock = election.get()) {
                unavailable = false;
                lastFailure = "";
                lead(lock);
            } catch (UnreachableException | UncertainException outage) {
                LOG.log(
                        unavailable ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING,
                        "leader election is waiting for the cluster: " + outage.getMessage());
                unavailable = true;
            } catch (RuntimeException failure) {
                repeated = failure.toString().equals(lastFailure);
                lastFailure = failure.toString();
                if (!isClosed()) {
                    LOG.log(
                            repeated ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING,
                            "leader election or the leader's task failed; retrying",
                            failure);
                }
            }
            pause(repeated ? REJECTED_DELAY : ELECTION_DELAY);
        }
        ended.complete(true);
    }

    private void lead(ClientLock lock) {
        synchronized (this) {
            leading = true;
        }
        lock.beforeClientReleases(this::stop);
        lock.whenLost(this::interruptLeader);
        try {
            task.accept(lock);
        } finally {
            synchronized (this) {
                leading = false;
                if (!closed) {
                    // The interrupt was meant for the task, so clear it.
                    Thread.interrupted();
                }
            }
        }
    }

    private synchronized void interruptLeader() {
        if (leading && thread != null) {
            thread.interrupt();
        }
    }

    private synchronized boolean isClosed() {
        return closed || clientClosed.getAsBoolean();
    }

    private static void pause(Duration delay) {
        try {
            Thread.sleep(delay.toMillis());
        } catch (InterruptedException closing) {
            // The loop checks whether the candidate is closed.
        }
    }

    /** Interrupts the election or the task, and waits up to two seconds for it to return. */
    @Override
    public void close() {
        stop().completeOnTimeout(false, CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** Returns a future that completes when the task has returned, or immediately if the task itself is the caller. */
    private synchronized CompletableFuture<Boolean> stop() {
        closed = true;
        if (thread != null) {
            thread.interrupt();
        }
        return Thread.currentThread().equals(thread) ? CompletableFuture.completedFuture(true) : ended.copy();
    }
}
