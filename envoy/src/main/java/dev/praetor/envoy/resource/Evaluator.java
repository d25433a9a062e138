package dev.praetor.envoy.resource;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Computes values from a fixed set of inputs, each at most once. Used by one thread. */
public final class Evaluator implements Reader {

    private final Function<Key<?>, @Nullable Object> inputs;
    private final Map<Key<?>, Object> outcomes = new HashMap<>();

    /** Creates an evaluator whose inputs come from a function, which returns null for an input that is loading. */
    public Evaluator(Function<Key<?>, @Nullable Object> inputs) {
        this.inputs = inputs;
    }

    @Override
    @SuppressWarnings("unchecked") // a key's value has the key's type
    public <T> T get(Key<T> key) {
        Object outcome = outcomes.get(key);
        if (outcome == null) {
            outcome = evaluate(key);
            outcomes.put(key, outcome);
        }
        if (outcome instanceof UnavailableException unavailable) {
            throw unavailable;
        }
        return (T) outcome;
    }

    private Object evaluate(Key<?> key) {
        try {
            Object value = key instanceof Derived<?> derived ? derived.compute(this) : inputs.apply(key);
            return value == null ? UnavailableException.waitingFor(key) : value;
        } catch (RuntimeException e) {
            return UnavailableException.of(e);
        }
    }
}
