package dev.praetor.agent.sync;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.time.Timers;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The timers that request full syncs, at the delays of {@link SyncPace}. Thread-safe. */
final class SyncSchedule {

    private final SyncSettings settings;
    private final Timers timers;
    private final RandomGenerator random;
    private final IntSupplier clusterSize;
    private final Consumer<String> requestFullSync;

    @GuardedBy("this")
    private Timers.Timeout periodic = () -> {};

    @GuardedBy("this")
    private Timers.Timeout retry = () -> {};

    @GuardedBy("this")
    private Timers.@Nullable Timeout newServer;

    /** Whether the last round failed with the currently known servers. */
    @GuardedBy("this")
    private boolean failed;

    @GuardedBy("this")
    private boolean closed;

    /** @param requestFullSync called with the reason, and without this object's lock */
    SyncSchedule(
            SyncSettings settings,
            Timers timers,
            RandomGenerator random,
            IntSupplier clusterSize,
            Consumer<String> requestFullSync) {
        this.settings = settings;
        this.timers = timers;
        this.random = random;
        this.clusterSize = clusterSize;
        this.requestFullSync = requestFullSync;
    }

    /** Starts the wait for the next periodic full sync. */
    synchronized void catalogRead() {
        periodic.cancel();
        if (!closed) {
            periodic = timers.schedule(
                    SyncPace.fullSyncDelay(settings, clusterSize.getAsInt(), random),
                    () -> requestFullSync.accept("the periodic sync is due"));
        }
    }

    synchronized void roundFailed() {
        retry.cancel();
        if (!closed) {
            Duration delay = failed
                    ? SyncPace.retryDelay(settings, random)
                    : SyncPace.firstRetryDelay(clusterSize.getAsInt(), random);
            retry = timers.schedule(delay, () -> requestFullSync.accept("retrying a failed sync"));
            if (!failed) {
                SyncJournal.transition("sync is failing", "a catalog read or write has failed");
            }
            failed = true;
        }
    }

    synchronized void roundSucceeded() {
        if (failed) {
            SyncJournal.transition("sync has recovered", "a round has succeeded");
        }
        failed = false;
    }

    synchronized void serverFound() {
        if (newServer == null && !closed) {
            newServer = timers.schedule(SyncPace.serverUpDelay(clusterSize.getAsInt(), random), this::queryNewServer);
        }
    }

    private void queryNewServer() {
        synchronized (this) {
            newServer = null;
            failed = false;
        }
        requestFullSync.accept("a server has appeared, or the leader or its state has changed");
    }

    synchronized void close() {
        closed = true;
        periodic.cancel();
        retry.cancel();
        if (newServer != null) {
            newServer.cancel();
        }
    }
}
