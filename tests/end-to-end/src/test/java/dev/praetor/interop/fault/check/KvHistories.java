package dev.praetor.interop.fault.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Generates linearizable histories. Each operation is applied atomically to a {@link TreeMap} at some point between its
 * call and return times. Owned by one thread.
 */
final class KvHistories {

    private static final long STEP_NANOS = 1000;

    private final SplittableRandom random;
    private final int keys;
    private final int clients;
    private final double lostResponses;
    private final Map<String, KvEntry> store = new TreeMap<>();
    private long index = 100;
    private int values;

    /**
     * @param clients the approximate number of concurrent operations
     * @param lostResponses the fraction of operations whose response is lost; half of those take effect
     */
    KvHistories(SplittableRandom random, int keys, int clients, double lostResponses) {
        this.random = random;
        this.keys = keys;
        this.clients = clients;
        this.lostResponses = lostResponses;
    }

    List<Operation<KvCall, KvResponse>> create(int operations) {
        List<Operation<KvCall, KvResponse>> history = new ArrayList<>();
        for (int number = 0; number < operations; number++) {
            long instant = number * STEP_NANOS;
            KvCall call = call();
            long called = instant - random.nextLong(1, clients * STEP_NANOS);
            if (random.nextDouble() < lostResponses) {
                if (random.nextBoolean()) {
                    apply(call);
                }
                history.add(Operation.open(number, call, called));
                continue;
            }
            KvResponse response = apply(call);
            history.add(new Operation<>(
                    number, call, response, called, instant + random.nextLong(1, clients * STEP_NANOS)));
        }
        return history;
    }

    private String key() {
        return "k" + random.nextInt(keys);
    }

    private String value() {
        return "v" + values++ + ".";
    }

    private KvCall call() {
        String key = key();
        KvEntry current = store.get(key);
        return switch (random.nextInt(12)) {
            case 0, 1, 2 -> new KvCall.Get("g", key);
            case 3 -> new KvCall.ListGroup("g");
            case 4, 5, 6 -> new KvCall.Put("g", key, value());
            case 7, 8 -> new KvCall.Swap("g", key, random.nextInt(4) == 0 ? null : current, value());
            case 9 -> current == null ? new KvCall.Delete("g", key) : new KvCall.DeleteSwap("g", key, current);
            case 10 -> new KvCall.Delete("g", key);
            default -> new KvCall.Transaction("g", steps());
        };
    }

    private List<KvCall.Step> steps() {
        List<KvCall.Step> steps = new ArrayList<>();
        for (int key = 0; key < keys; key++) {
            String name = "k" + key;
            KvEntry current = store.get(name);
            switch (random.nextInt(6)) {
                case 0 -> steps.add(new KvCall.Step.Read(name));
                case 1 -> steps.add(new KvCall.Step.Write(name, value()));
                case 2 -> {
                    if (current != null) {
                        steps.add(new KvCall.Step.WriteIf(name, current, value()));
                    }
                }
                case 3 -> {
                    if (current != null) {
                        steps.add(new KvCall.Step.Check(name, current));
                    }
                }
                case 4 -> steps.add(new KvCall.Step.Remove(name));
                default -> {}
            }
        }
        return steps.isEmpty() ? List.of(new KvCall.Step.Write("k0", value())) : steps;
    }

    private KvResponse apply(KvCall call) {
        index++;
        return switch (call) {
            case KvCall.Get get -> new KvResponse.Found(Optional.ofNullable(store.get(get.key())));
            case KvCall.ListGroup _ -> new KvResponse.Listed(Map.copyOf(store));
            case KvCall.Put put -> {
                store.put(put.key(), new KvEntry(put.value(), index));
                yield new KvResponse.Done();
            }
            case KvCall.Delete delete -> {
                store.remove(delete.key());
                yield new KvResponse.Done();
            }
            case KvCall.Swap swap -> {
                boolean matches = same(store.get(swap.key()), swap.expected());
                if (matches) {
                    store.put(swap.key(), new KvEntry(swap.value(), index));
                }
                yield new KvResponse.Swapped(matches);
            }
            case KvCall.DeleteSwap swap -> {
                KvEntry current = store.get(swap.key());
                boolean matches = current == null || same(current, swap.expected());
                if (matches) {
                    store.remove(swap.key());
                }
                yield new KvResponse.Swapped(matches);
            }
            case KvCall.Transaction transaction -> transact(transaction);
        };
    }

    private static boolean same(@Nullable KvEntry current, @Nullable KvEntry expected) {
        return (current == null ? 0 : current.index()) == (expected == null ? 0 : expected.index());
    }

    private KvResponse transact(KvCall.Transaction transaction) {
        Map<String, KvEntry> before = new TreeMap<>(store);
        Map<String, KvEntry> responses = new TreeMap<>();
        for (KvCall.Step step : transaction.steps()) {
            KvEntry current = store.get(step.key());
            boolean matches = switch (step) {
                case KvCall.Step.Read _ -> current != null;
                case KvCall.Step.WriteIf write -> same(current, write.expected());
                case KvCall.Step.Check check -> same(current, check.expected());
                case KvCall.Step.Write _, KvCall.Step.Remove _ -> true;
            };
            if (!matches) {
                store.clear();
                store.putAll(before);
                return new KvResponse.RolledBack();
            }
            switch (step) {
                case KvCall.Step.Write write -> store.put(write.key(), new KvEntry(write.value(), index));
                case KvCall.Step.WriteIf write -> store.put(write.key(), new KvEntry(write.value(), index));
                case KvCall.Step.Remove remove -> store.remove(remove.key());
                case KvCall.Step.Read _, KvCall.Step.Check _ -> {}
            }
            KvEntry now = store.get(step.key());
            if (now != null) {
                responses.put(step.key(), now);
            }
        }
        return new KvResponse.Committed(responses);
    }
}
