package dev.praetor.server.probe;

import dev.praetor.base.memory.HeapShare;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.server.agentless.CheckTracker;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.AgentlessNode;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.CheckKey;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the checks of external nodes, as far as {@code max_checks} and memory allow. Owned by the leader's executor. */
final class ExternalChecks {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");

    private final CheckTracker tracker;
    private final ProbeCoordinator coordinator;

    /** Each running check's latest row. An older one would keep its output and definition in memory. */
    private final Map<CheckKey, HealthCheck> running = new HashMap<>();

    private final DefinitionMemory definitions = new DefinitionMemory(HeapShare.EXTERNAL_CHECKS.bytes());
    private final SequencedSet<CheckKey> overLimit = new LinkedHashSet<>();

    ExternalChecks(CheckTracker tracker, ProbeCoordinator coordinator) {
        this.tracker = tracker;
        this.coordinator = coordinator;
    }

    /** Starts, restarts or stops a check to match the state. */
    void update(StateSnapshot state, CheckKey key) {
        HealthCheck row = key.find(state);
        if (row == null
                || AgentlessNode.matches(state, key.node())
                || !ExternalDefinitions.hasTarget(row)
                || !ExternalDefinitions.isExternal(CatalogReads.node(state, key.node()))) {
            overLimit.remove(key);
            stop(key);
            return;
        }
        HealthCheck started = running.get(key);
        if (started != null
                && started.definition().equals(row.definition())
                && started.raftIndex().createIndex() == row.raftIndex().createIndex()) {
            running.put(key, row);
            coordinator.reconcile(key);
            return;
        }
        long version = row.raftIndex().modifyIndex();
        String definition = ExternalDefinitions.encode(row.definition());
        boolean fits = definitions.tryPut(key, definition);
        if (fits
                && tracker.track(
                        key.node(), key.checkId(), version, row.definition().deregisterCriticalServiceAfter())) {
            overLimit.remove(key);
            running.put(key, row);
            coordinator.put(row, definition, version);
            return;
        }
        stop(key);
        if (overLimit.isEmpty()) {
            LOG.atWarn()
                    .addKeyValue("node", row.node())
                    .addKeyValue("check", row.checkId())
                    .log("some checks of external nodes are not running; "
                            + (fits ? "raise agentless.max_checks" : definitions.remedy()));
        }
        if (fits) {
            overLimit.add(key);
        } else {
            // Smaller definitions must not wait behind one that may never fit.
            overLimit.addLast(key);
        }
    }

    /** Starts the checks for which there is now room. */
    void admitWaiting(StateSnapshot state) {
        while (!overLimit.isEmpty()) {
            CheckKey first = overLimit.getFirst();
            update(state, first);
            if (overLimit.contains(first)) {
                return;
            }
        }
    }

    void stopAll() {
        overLimit.clear();
        List.copyOf(running.keySet()).forEach(this::stop);
    }

    private void stop(CheckKey key) {
        definitions.remove(key);
        if (running.remove(key) != null) {
            coordinator.remove(key);
            tracker.untrack(key.node(), key.checkId());
        }
    }
}
