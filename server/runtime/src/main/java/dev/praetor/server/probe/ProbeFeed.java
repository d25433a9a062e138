package dev.praetor.server.probe;

import dev.praetor.check.CheckKind;
import dev.praetor.check.CheckType;
import dev.praetor.check.StoredChecks;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Node;
import dev.praetor.server.endpoint.agentless.AgentlessModule;
import dev.praetor.server.endpoint.maintenance.ServerResults.Age;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.suspicion.SuspicionTask;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.agentless.CheckDefinitions;
import dev.praetor.state.agentless.StoredDefinition;
import dev.praetor.state.catalog.AgentlessNode;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.CheckKey;
import dev.praetor.state.tree.Cursor;
import java.time.Duration;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Keeps the coordinator's checks in step with the catalog for one term. The apply thread only marks changed checks;
 * everything else runs on the leader's executor.
 */
final class ProbeFeed {

    /** Lets other leader tasks run while a new leader loads many checks. */
    private static final int CHECKS_PER_TURN = 256;

    private final ServerContext context;
    private final AgentlessModule agentless;
    private final Executor executor;
    private final ProbeCoordinator coordinator;
    private final ExternalChecks external;
    private final Set<CheckKey> changed = ConcurrentHashMap.newKeySet();
    private final Queue<CheckKey> changeOrder = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean drainScheduled = new AtomicBoolean();
    private final AtomicBoolean probesOwned = new AtomicBoolean();
    private volatile boolean probesExternal;
    private boolean suspended;
    private boolean closed;

    ProbeFeed(
            ServerContext context,
            AgentlessModule agentless,
            SuspicionTask suspicions,
            ProbeCalls calls,
            Executor leaderExecutor) {
        this.context = context;
        this.agentless = agentless;
        this.executor = task -> leaderExecutor.execute(() -> {
            if (!closed) {
                task.run();
            }
        });
        this.coordinator = new ProbeCoordinator(context, agentless, suspicions, calls, executor, this::refresh);
        this.external = new ExternalChecks(agentless.tracker(), coordinator);
    }

    /** Loads the existing checks. Commits must already reach this object. */
    void start() {
        loadOwnedOnceDefined(state());
        applySettings();
    }

    void close() {
        closed = true;
        external.stopAll();
        coordinator.close();
    }

    /** Thread-safe. */
    String serverOf(HealthCheck check) {
        return coordinator.serverOf(CheckKey.of(check));
    }

    /** Thread-safe. */
    Age ageOf(HealthCheck check, Duration limit) {
        CheckKey key = CheckKey.of(check);
        if (agentless.tracker().passedWithin(key, limit)) {
            return Age.RECENT;
        }
        executor.execute(() -> coordinator.retest(key));
        if (AgentlessNode.matches(state(), key.node())) {
            return CheckDefinitions.get(state(), key.checkId()) == null ? Age.RECENT : Age.OLD;
        }
        if (!ExternalDefinitions.hasTarget(check)) {
            return Age.RECENT;
        }
        return coordinator.serverOf(key).isEmpty() ? Age.UNKNOWN : Age.OLD;
    }

    /** Thread-safe. */
    void settingsChanged() {
        executor.execute(this::applySettings);
    }

    /** Probes a cluster-owned check again at once. Thread-safe. */
    void restart(String checkId) {
        executor.execute(() -> coordinator.restart(new CheckKey(Agentless.NODE, checkId)));
    }

    /** Called on the apply thread. */
    void committed(StateSnapshot state, ChangeSet changes) {
        loadOwnedOnceDefined(state);
        if (!probesOwned.get() && !probesExternal) {
            return;
        }
        CheckDefinitions.forEachChange(changes, id -> mark(new CheckKey(Agentless.NODE, id)));
        changes.forEach(CatalogTables.CHECKS, change -> {
            if (Agentless.isNode(change.row().node())
                    || ExternalDefinitions.hasTarget(change.before())
                    || ExternalDefinitions.hasTarget(change.after())) {
                mark(CheckKey.of(change.row()));
            }
        });
        changes.forEach(CatalogTables.NODES, change -> {
            if (ExternalDefinitions.isExternal(change.before()) != ExternalDefinitions.isExternal(change.after())) {
                markNode(state, change.row().node());
            }
        });
    }

    /** Until there is a definition, commits cost nothing. */
    private void loadOwnedOnceDefined(StateSnapshot state) {
        if (!probesOwned.get() && CheckDefinitions.existIn(state) && probesOwned.compareAndSet(false, true)) {
            executor.execute(() -> markNode(state(), Agentless.NODE));
        }
    }

    private void applySettings() {
        if (suspended != agentless.settings().suspended()) {
            suspended = !suspended;
            markNode(state(), Agentless.NODE);
        }
        if (!agentless.settings().externalNodes()) {
            probesExternal = false;
            external.stopAll();
        } else if (probesExternal) {
            external.admitWaiting(state());
        } else {
            loadExternal();
        }
    }

    private void loadExternal() {
        probesExternal = true;
        StateSnapshot state = state();
        Cursor<Node> nodes = state.table(CatalogTables.NODES).rows().prefix(new byte[0]);
        while (nodes.next()) {
            if (ExternalDefinitions.isExternal(nodes.value())) {
                markNode(state, nodes.value().node());
            }
        }
    }

    private void markNode(StateSnapshot state, String node) {
        CatalogReads.checks(state, node).forEach(check -> mark(CheckKey.of(check)));
    }

    private void mark(CheckKey key) {
        if (changed.add(key)) {
            changeOrder.add(key);
            scheduleDrain();
        }
    }

    private void scheduleDrain() {
        if (drainScheduled.compareAndSet(false, true)) {
            executor.execute(this::drain);
        }
    }

    private void drain() {
        drainScheduled.set(false);
        for (int count = 0; count < CHECKS_PER_TURN && !changeOrder.isEmpty(); count++) {
            refresh(changeOrder.remove());
        }
        external.admitWaiting(state());
        if (!changeOrder.isEmpty()) {
            scheduleDrain();
        }
    }

    private void refresh(CheckKey key) {
        if (!changed.remove(key)) {
            return;
        }
        StateSnapshot state = state();
        if (probesExternal) {
            external.update(state, key);
        }
        if (probesOwned.get() && AgentlessNode.matches(state, key.node())) {
            updateOwned(state, key);
        }
    }

    private void updateOwned(StateSnapshot state, CheckKey key) {
        HealthCheck row = key.find(state);
        StoredDefinition stored = CheckDefinitions.get(state, key.checkId());
        if (row == null || stored == null || agentless.settings().suspended()) {
            coordinator.remove(key);
        } else if (coordinator.runs(key, stored.version())) {
            coordinator.reconcile(key);
        } else if (isProbe(stored)) {
            coordinator.put(row, stored.json(), stored.version());
        } else {
            coordinator.remove(key);
        }
    }

    private static boolean isProbe(StoredDefinition stored) {
        CheckType type = StoredChecks.decode(stored.json());
        return type != null && CheckKind.running(type.probe()).isProbe();
    }

    private StateSnapshot state() {
        return context.consensus().snapshot();
    }
}
