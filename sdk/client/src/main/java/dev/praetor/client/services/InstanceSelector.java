package dev.praetor.client.services;

import dev.praetor.client.Balancing;
import dev.praetor.client.Instance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/** Applies a balancing strategy to the current instances. Thread-safe. */
final class InstanceSelector {

    private final Balancing strategy;
    private final LongSupplier clock;
    private final AtomicInteger counter = new AtomicInteger();
    private volatile Snapshot snapshot = new Snapshot(List.of(), List.of());

    /** The loads, with the instance list they were built from. */
    private record Snapshot(List<Instance> instances, List<Load> loads) {}

    /** The identity of an instance, which does not depend on its tags or weight. */
    private record Identity(String id, String host, int port) {
        static Identity of(Instance instance) {
            return new Identity(instance.id(), instance.host(), instance.port());
        }
    }

    InstanceSelector(Balancing strategy, LongSupplier clock) {
        this.strategy = strategy;
        this.clock = clock;
    }

    /** Chooses from a non-empty list of instances. */
    Load choose(List<Instance> instances) {
        List<Load> all = loadsOf(instances);
        List<Load> reachable = all;
        for (Load load : all) {
            if (!load.stats().isReachable()) {
                reachable =
                        all.stream().filter(each -> each.stats().isReachable()).toList();
                break;
            }
        }
        List<Load> candidates = reachable.isEmpty() ? all : reachable;
        if (strategy == Balancing.ROUND_ROBIN) {
            return candidates.get(Math.floorMod(counter.getAndIncrement(), candidates.size()));
        }
        return strategy == Balancing.RANDOM ? byWeight(candidates) : leastInFlight(candidates);
    }

    /** An instance keeps its count while it stays in the list, and restarts at 0 if it leaves and returns. */
    private List<Load> loadsOf(List<Instance> instances) {
        Snapshot current = snapshot;
        if (current.instances.equals(instances)) {
            return current.loads;
        }
        synchronized (this) {
            Map<Identity, InstanceStats> previousStats = new HashMap<>();
            snapshot.loads.forEach(load -> previousStats.put(Identity.of(load.instance()), load.stats()));
            List<Load> loads = new ArrayList<>();
            for (Instance instance : instances) {
                InstanceStats old = previousStats.get(Identity.of(instance));
                loads.add(new Load(instance, old == null ? new InstanceStats(clock) : old));
            }
            snapshot = new Snapshot(instances, List.copyOf(loads));
            return snapshot.loads;
        }
    }

    private static Load byWeight(List<Load> candidates) {
        long all = 0;
        for (Load load : candidates) {
            all += load.instance().weight();
        }
        long offset = ThreadLocalRandom.current().nextLong(all);
        for (Load load : candidates) {
            offset -= load.instance().weight();
            if (offset < 0) {
                return load;
            }
        }
        return candidates.get(0);
    }

    /** Rotates the starting point so that ties are broken round-robin. */
    private Load leastInFlight(List<Load> candidates) {
        int first = counter.getAndIncrement();
        Load best = candidates.get(Math.floorMod(first, candidates.size()));
        for (int i = 1; i < candidates.size(); i++) {
            Load other = candidates.get(Math.floorMod(first + i, candidates.size()));
            if (other.stats().inFlight() < best.stats().inFlight()) {
                best = other;
            }
        }
        return best;
    }
}
