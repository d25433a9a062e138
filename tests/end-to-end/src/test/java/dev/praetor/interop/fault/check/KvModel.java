package dev.praetor.interop.fault.check;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Models keys with a value and a ModifyIndex. Each value is written once, so any response that contains a value reveals
 * the index of its write. Writes take effect in index order, because the log assigns increasing indexes (semantics.md
 * 2.3).
 *
 * @param indexes the index of every value seen in a response
 */
public record KvModel(Map<String, Long> indexes) implements Model<KvModel.State, KvCall, KvResponse> {

    /**
     * The state of a group of keys.
     *
     * @param keys the entries, with index 0 if no response reveals the index
     * @param floor the highest known index of an applied write
     */
    public record State(Map<String, KvEntry> keys, long floor) {}

    private static final State EMPTY = new State(Map.of(), 0);

    /** Creates a model with no known indexes. */
    public KvModel() {
        this(Map.of());
    }

    @Override
    public KvModel withHistory(List<Operation<KvCall, KvResponse>> history) {
        Map<String, Long> known = new HashMap<>();
        for (Operation<KvCall, KvResponse> operation : history) {
            switch (operation.output()) {
                case KvResponse.Found(Optional<KvEntry> entry) ->
                    entry.ifPresent(observed -> known.putIfAbsent(observed.value(), observed.index()));
                case KvResponse.Listed(Map<String, KvEntry> entries) -> collectIndexes(known, entries);
                case KvResponse.Committed(Map<String, KvEntry> entries) -> collectIndexes(known, entries);
                case null, default -> {}
            }
        }
        return new KvModel(known);
    }

    private static void collectIndexes(Map<String, Long> known, Map<String, KvEntry> entries) {
        entries.values().forEach(observed -> known.putIfAbsent(observed.value(), observed.index()));
    }

    @Override
    public Object part(KvCall call) {
        return call.group();
    }

    @Override
    public State initial() {
        return EMPTY;
    }

    @Override
    public boolean isReadOnly(KvCall call, @Nullable KvResponse response) {
        return switch (call) {
            case KvCall.Get _, KvCall.ListGroup _ -> true;
            case KvCall.Transaction transaction ->
                response instanceof KvResponse.RolledBack
                        || transaction.steps().stream()
                                .allMatch(
                                        step -> step instanceof KvCall.Step.Read || step instanceof KvCall.Step.Check);
            default -> response instanceof KvResponse.Swapped(boolean done) && !done;
        };
    }

    @Override
    public @Nullable State step(State state, KvCall call, @Nullable KvResponse response) {
        return switch (call) {
            case KvCall.Get get -> {
                boolean valid = !(response instanceof KvResponse.Found(Optional<KvEntry> entry))
                        || Objects.equals(state.keys().get(get.key()), entry.orElse(null));
                yield valid ? state : null;
            }
            case KvCall.ListGroup _ -> {
                boolean valid = !(response instanceof KvResponse.Listed(Map<String, KvEntry> entries))
                        || state.keys().equals(entries);
                yield valid ? state : null;
            }
            case KvCall.Put put -> set(state, put.key(), put.value(), state.floor());
            case KvCall.Delete delete -> remove(state, delete.key());
            case KvCall.Swap swap ->
                matches(state, swap.key(), swap.expected())
                        ? swapped(true, response, set(state, swap.key(), swap.value(), state.floor()))
                        : swapped(false, response, state);
            case KvCall.DeleteSwap swap ->
                // Deleting an absent key succeeds regardless of the index (http-api.md row 86).
                !state.keys().containsKey(swap.key()) || matches(state, swap.key(), swap.expected())
                        ? swapped(true, response, remove(state, swap.key()))
                        : swapped(false, response, state);
            case KvCall.Transaction transaction -> transact(state, transaction, response);
        };
    }

    private static @Nullable State swapped(boolean valid, @Nullable KvResponse response, @Nullable State after) {
        return response instanceof KvResponse.Swapped(boolean done) && done != valid ? null : after;
    }

    /** Returns null if the write's index is known and is not higher than those of earlier writes. */
    private @Nullable State set(State state, String key, String value, long above) {
        long index = indexes.getOrDefault(value, 0L);
        if (index != 0 && index <= above) {
            return null;
        }
        Map<String, KvEntry> keys = new TreeMap<>(state.keys());
        keys.put(key, new KvEntry(value, index));
        return new State(keys, Math.max(state.floor(), index));
    }

    private static State remove(State state, String key) {
        if (!state.keys().containsKey(key)) {
            return state;
        }
        Map<String, KvEntry> keys = new TreeMap<>(state.keys());
        keys.remove(key);
        return new State(keys, state.floor());
    }

    /** Compares values, which are unique, because the index may be unknown. */
    private static boolean matches(State state, String key, @Nullable KvEntry expected) {
        KvEntry current = state.keys().get(key);
        return Objects.equals(current == null ? null : current.value(), expected == null ? null : expected.value());
    }

    private @Nullable State transact(State before, KvCall.Transaction transaction, @Nullable KvResponse response) {
        boolean valid = transaction.steps().stream().allMatch(step -> preconditionHolds(before, step));
        if (!valid) {
            return response instanceof KvResponse.Committed ? null : before;
        }
        if (response instanceof KvResponse.RolledBack) {
            return null;
        }
        State state = before;
        for (KvCall.Step step : transaction.steps()) {
            State after = applyStep(state, step, before.floor());
            if (after == null) {
                return null;
            }
            state = after;
        }
        if (response instanceof KvResponse.Committed(Map<String, KvEntry> entries)) {
            Map<String, KvEntry> now = state.keys();
            boolean responseMatches = entries.entrySet().stream()
                    .allMatch(entry -> entry.getValue().equals(now.get(entry.getKey())));
            return responseMatches ? state : null;
        }
        return state;
    }

    /** A key appears in at most one step of a transaction, so every step can be checked against the initial state. */
    private static boolean preconditionHolds(State before, KvCall.Step step) {
        return switch (step) {
            case KvCall.Step.Read read -> before.keys().containsKey(read.key());
            case KvCall.Step.WriteIf write -> matches(before, write.key(), write.expected());
            case KvCall.Step.Check check -> matches(before, check.key(), check.expected());
            case KvCall.Step.Write _, KvCall.Step.Remove _ -> true;
        };
    }

    private @Nullable State applyStep(State state, KvCall.Step step, long floor) {
        return switch (step) {
            case KvCall.Step.Write write -> set(state, write.key(), write.value(), floor);
            case KvCall.Step.WriteIf write -> set(state, write.key(), write.value(), floor);
            case KvCall.Step.Remove remove -> remove(state, remove.key());
            case KvCall.Step.Read _, KvCall.Step.Check _ -> state;
        };
    }

    @Override
    public boolean dependsOn(Operation<KvCall, KvResponse> operation, KvCall write) {
        if (operation.input() instanceof KvCall.ListGroup) {
            return true;
        }
        Set<String> written = keys(write);
        return keys(operation.input()).stream().anyMatch(written::contains);
    }

    private static Set<String> keys(KvCall call) {
        return switch (call) {
            case KvCall.Get get -> Set.of(get.key());
            case KvCall.Put put -> Set.of(put.key());
            case KvCall.Swap swap -> Set.of(swap.key());
            case KvCall.Delete delete -> Set.of(delete.key());
            case KvCall.DeleteSwap swap -> Set.of(swap.key());
            case KvCall.Transaction transaction ->
                transaction.steps().stream().map(KvCall.Step::key).collect(Collectors.toSet());
            case KvCall.ListGroup _ -> Set.of();
        };
    }
}
