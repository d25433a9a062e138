package dev.praetor.agent.sync;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.acl.AclObserver;
import dev.praetor.agent.acl.AgentTokens;
import dev.praetor.agent.local.CatalogPush;
import dev.praetor.agent.local.CatalogRejectedException;
import dev.praetor.agent.local.DefinitionStore;
import dev.praetor.agent.local.Done;
import dev.praetor.agent.local.LocalChange;
import dev.praetor.agent.local.LocalState;
import dev.praetor.agent.local.NodeIdentity;
import dev.praetor.agent.local.RejectedEntry;
import dev.praetor.agent.local.SentTags;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.model.catalog.MaintenanceOrder;
import dev.praetor.protocol.Router;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the agent's services and checks in sync with the catalog (semantics.md section 6).
 *
 * <p>Syncs run in rounds, one at a time. A change starts a partial sync at once, which compares only what changed since
 * the last round. About once a minute, and when a server appears, a full sync reads the catalog and compares everything.
 * {@link #push} completes after the first round that starts after it, whether or not that round succeeds. The package's
 * design note explains how failures are handled.
 *
 * <p>Thread-safe. The lock is never held during RPCs or callbacks.
 */
public final class AntiEntropy implements CatalogPush, AutoCloseable {

    private final LocalState local;
    private final CatalogCalls catalog;
    private final Executor executor;
    private final SyncSchedule schedule;
    private final Backlog backlog = new Backlog();
    private final Rejections rejections;
    private final Reconciler reconciler;

    @GuardedBy("this")
    private boolean started;

    @GuardedBy("this")
    private boolean stopped;
    /** Whether rounds end without reading or writing the catalog. */
    @GuardedBy("this")
    private boolean paused;
    /** Whether a round is running. */
    @GuardedBy("this")
    private boolean roundRunning;
    /** Whether another round must follow. */
    @GuardedBy("this")
    private boolean rerun;

    @GuardedBy("this")
    private LocalState.@Nullable Subscription subscription;

    /**
     * Creates an instance that is idle until {@link #start}.
     *
     * @param store persists the synced tags
     * @param tokens used for definitions that have no token
     * @param observer notified when servers deny a request
     * @param executor starts rounds, so that they do not run on the thread that changed the local state
     * @param clusterSize supplies the number of nodes in the datacenter
     */
    public AntiEntropy(
            SyncSettings settings,
            NodeIdentity node,
            LocalState local,
            Router router,
            DefinitionStore store,
            AgentTokens tokens,
            AclObserver observer,
            Timers timers,
            Clock clock,
            Executor executor,
            RandomGenerator random,
            IntSupplier clusterSize) {
        this.local = local;
        this.catalog = new CatalogCalls(node, router, tokens, clock);
        this.executor = executor;
        this.schedule = new SyncSchedule(settings, timers, random, clusterSize, this::requestFullSync);
        this.rejections = new Rejections(timers, random, this::compareAgain);
        this.reconciler = new Reconciler(
                local,
                catalog,
                new CatalogWriter(catalog, tokens, local),
                store,
                new SyncJournal(node.id(), observer),
                schedule,
                backlog,
                rejections,
                new DeferredOutputs(settings, timers, random, this::outputDue));
    }

    /**
     * Starts with a full sync.
     *
     * @param sentTags the persisted synced tags
     * @param deregistration deregisters services that were removed through the servers
     * @param applyOrder applies a maintenance order, and replies whether it was saved
     * @param passedWithin whether the checks of an instance, or of the node, have recently succeeded
     */
    public void start(
            List<SentTags> sentTags,
            Deregistration deregistration,
            Function<MaintenanceOrder, Reply<Boolean>> applyOrder,
            BiPredicate<String, Duration> passedWithin) {
        synchronized (this) {
            started = true;
            SyncJournal.transition("full sync requested", "the agent has started");
            subscription = local.listen(this::changed);
            reconciler.start(
                    sentTags,
                    new RemovedServices(local, catalog, deregistration),
                    new RemoteMaintenance(local, catalog, applyOrder, passedWithin));
        }
        wake();
    }

    private void changed(LocalChange change) {
        backlog.add(change);
        wake();
    }

    @Override
    public Reply<Done> push() {
        PendingReply<Done> reply = new PendingReply<>();
        synchronized (this) {
            if (!started || stopped) {
                return Reply.of(Done.DONE);
            }
            backlog.await(reply);
        }
        wake();
        return reply;
    }

    @Override
    public Reply<Done> pushCheck(String checkId) {
        Entry check = Entry.ofCheck(checkId);
        rejections.markDue(check);
        backlog.add(check);
        return push().map(done -> {
            RejectedEntry rejected = reconciler.rejectionOf(check);
            if (rejected != null) {
                throw new CatalogRejectedException(rejected);
            }
            return done;
        });
    }

    /** Returns the entries that the servers have rejected. */
    public List<RejectedEntry> rejected() {
        return rejections.all();
    }

    /** Syncs changed node information. */
    public void node(NodeIdentity changed) {
        catalog.node(changed);
        rejections.markDue(Entry.NODE);
        requestFullSync("the node has changed");
    }

    /** Runs a full sync, because the new tokens may allow writes that were denied. */
    public void tokensChanged() {
        rejections.markAllDue();
        requestFullSync("a token has changed");
    }

    /** Schedules a full sync because a server became available or a new leader was elected. */
    public void serverFound() {
        rejections.markAllDue();
        schedule.serverFound();
    }

    /** Immediately queries the leader for this node's removed services and maintenance orders. */
    public void onRemovalGossip() {
        backlog.requestLeaderRead();
        requestFullSync("the servers have a removal or a maintenance order");
    }

    /** Schedules a full sync against the leader, with jitter because all agents do so. */
    public void onRestore() {
        backlog.requestLeaderRead();
        serverFound();
    }

    /** Pauses syncing, or resumes it with the work that was skipped. May be called before {@link #start}. */
    public void setPaused(boolean changed) {
        synchronized (this) {
            if (paused != changed) {
                SyncJournal.transition(
                        changed ? "sync paused" : "sync resumed",
                        changed ? "the node is not admitted" : "the node is admitted");
            }
            paused = changed;
        }
        if (!changed) {
            wake();
        }
    }

    private void requestFullSync(String reason) {
        SyncJournal.transition("full sync requested", reason);
        backlog.requestFullSync();
        wake();
    }

    private void wake() {
        synchronized (this) {
            if (!started || stopped) {
                return;
            }
            if (roundRunning) {
                rerun = true;
                return;
            }
            roundRunning = true;
        }
        executor.execute(this::beginRound);
    }

    private void beginRound() {
        Backlog.Round round;
        boolean skip;
        synchronized (this) {
            if (stopped) {
                return;
            }
            rerun = false;
            round = backlog.take();
            skip = paused;
            if (skip) {
                backlog.putBack(round);
            }
        }
        if (skip) {
            endRound(round);
        } else {
            reconciler.run(round, () -> endRound(round));
        }
    }

    private void endRound(Backlog.Round round) {
        boolean more;
        synchronized (this) {
            more = rerun && !stopped;
            roundRunning = more;
        }
        round.releaseWaiting();
        if (more) {
            executor.execute(this::beginRound);
        }
    }

    private void outputDue(String checkId) {
        reconciler.outputDue(checkId);
        compareAgain(Entry.ofCheck(checkId));
    }

    private void compareAgain(Entry entry) {
        backlog.add(entry);
        wake();
    }

    /**
     * Stops syncing. In-flight writes may finish. Later failures are not logged, because an in-process server stops at
     * the same time.
     */
    @Override
    public void close() {
        Backlog.Round abandoned;
        synchronized (this) {
            stopped = true;
            abandoned = backlog.take();
            reconciler.close();
            schedule.close();
            if (subscription != null) {
                subscription.close();
            }
        }
        abandoned.releaseWaiting();
    }
}
