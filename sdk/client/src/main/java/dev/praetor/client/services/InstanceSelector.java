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
    private final AtomicInteger turn = new AtomicInteger();
    private volatile Present present = new Present(List.of(), List.of());

    /** The loads, with the instance list they were built from. */
    private record Present(List<Instance> instances, List<Load> loads) {}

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
        List<Load> all = of(instances);
        List<Load> reachable = all;
        for (Load load : all) {
            if (!load.count().isReachable()) {
                reachable =
                        all.stream().filter(each -> each.count().isReachable()).toList();
                break;
            }
        }
        List<Load> some = reachable.isEmpty() ? all : reachable;
        return switch (strategy) {
            case ROUND_ROBIN -> some.get(Math.floorMod(turn.getAndIncrement(), some.size()));
            case RANDOM -> byWeight(some);
            case LEAST_IN_FLIGHT -> leastInFlight(some);
        };
    }

    /** An instance keeps its count while it stays in the list, and restarts at 0 if it leaves and returns. */
    private List<Load> of(List<Instance> instances) {
        Present known = present;
        if (known.instances.equals(instances)) {
            return known.loads;
        }
        synchronized (this) {
            Map<Identity, InstanceStats> before = new HashMap<>();
            present.loads.forEach(load -> before.put(Identity.of(load.instance()), load.count()));
            List<Load> loads = new ArrayList<>();
            for (Instance instance : instances) {
                InstanceStats old = before.get(Identity.of(instance));
                loads.add(new Load(instance, old == null ? new InstanceStats(clock) : old));
            }
            present = new Present(instances, List.copyOf(loads));
            return present.loads;
        }
    }

    private static Load byWeight(List<Load> some) {
        long all = 0;
        for (Load load : some) {
            all += load.instance().weight();
        }
        long place = ThreadLocalRandom.current().nextLong(all);
        for (Load load : some) {
            place -= load.instance().weight();
            if (place < 0) {
                return load;
            }
        }
        return some.get(0);
    }

    /** Rotates the starting point so that ties are broken round-robin. */
    private Load leastInFlight(List<Load> some) {
        int first = turn.getAndIncrement();
        Load best = some.get(Math.floorMod(first, some.size()));
        for (int i = 1; i < some.size(); i++) {
            Load other = some.get(Math.floorMod(first + i, some.size()));
            if (other.count().inFlight() < best.count().inFlight()) {
                best = other;
            }
        }
        return best;
    }
}
