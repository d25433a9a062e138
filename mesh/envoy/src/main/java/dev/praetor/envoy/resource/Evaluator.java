package dev.praetor.envoy.resource;

import dev.praetor.base.memory.Budget;
import dev.praetor.envoy.type.Meter;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Computes values from a fixed set of inputs, each at most once. Used by one thread. */
public final class Evaluator implements Reader {

    private static final int VALUE_BYTES = 128;
    private static final int ELEMENT_BYTES = 64;

    /** A failure holds no memory, but pays this fraction of its work, so that failures cannot repeat without end. */
    private static final int FAILURE_DIVISOR = 16;

    private final Function<Key<?>, @Nullable Object> inputs;
    private final Budget budget;
    private final @Nullable Evaluator earlier;
    private final Map<Key<?>, Object> outcomes = new HashMap<>();

    /** The keys that each computed value has read, in order. */
    private final Map<Key<?>, List<Key<?>>> reads = new HashMap<>();

    /** Creates an evaluator whose inputs come from a function, which returns null for an input that is loading. */
    public Evaluator(Function<Key<?>, @Nullable Object> inputs) {
        this(inputs, Budget.unlimited());
    }

    /** @param budget pays for the values that the evaluator holds. Once it is used up, all further values fail */
    public Evaluator(Function<Key<?>, @Nullable Object> inputs, Budget budget) {
        this(inputs, budget, null);
    }

    private Evaluator(Function<Key<?>, @Nullable Object> inputs, Budget budget, @Nullable Evaluator earlier) {
        this.inputs = inputs;
        this.budget = budget;
        this.earlier = earlier;
    }

    /** Returns an evaluator for other inputs. It reuses each value that this one has already computed from equal values. */
    public Evaluator with(Function<Key<?>, @Nullable Object> changedInputs) {
        return new Evaluator(changedInputs, budget, this);
    }

    @Override
    @SuppressWarnings("unchecked") // a key's value has the key's type
    public <T> T get(Key<T> key) {
        Object outcome = outcome(key);
        if (outcome instanceof UnavailableException unavailable) {
            throw unavailable;
        }
        return (T) outcome;
    }

    private Object outcome(Key<?> key) {
        Object outcome = outcomes.get(key);
        if (outcome == null) {
            outcome = evaluate(key);
            outcomes.put(key, outcome);
        }
        return outcome;
    }

    private Object evaluate(Key<?> key) {
        try {
            budget.charge(VALUE_BYTES);
            Object value = key instanceof Derived<?> derived ? compute(derived) : load(key);
            return value == null ? UnavailableException.waitingFor(key) : value;
        } catch (RuntimeException e) {
            return UnavailableException.of(e);
        }
    }

    /** Inputs can outgrow the state: the intentions of every service repeat those of the wildcard. */
    private @Nullable Object load(Key<?> key) {
        Object value = inputs.apply(key);
        if (value instanceof List<?> list) {
            budget.charge((long) ELEMENT_BYTES * list.size());
        }
        return value;
    }

    private Object compute(Derived<?> key) {
        if (earlier != null && hasEqualReads(key, earlier)) {
            return Objects.requireNonNull(earlier.outcomes.get(key));
        }
        Set<Key<?>> read = new LinkedHashSet<>();
        Reader recording = new Reader() {
            @Override
            public <T> T get(Key<T> other) {
                read.add(other);
                return Evaluator.this.get(other);
            }
        };
        Meter meter = new Meter(Meter.LIMIT);
        Object value;
        try {
            value = meter.run(() -> key.compute(recording));
        } catch (RuntimeException e) {
            budget.charge(meter.spent() / FAILURE_DIVISOR);
            throw e;
        }
        budget.charge(Derived.retainedBytes(value, meter) + (long) ELEMENT_BYTES * read.size());
        reads.put(key, List.copyOf(read));
        return value;
    }

    /** Returns whether the earlier evaluator has a key's value, and all inputs that it was derived from are equal here. */
    public boolean hasEqualInputs(Key<?> key) {
        Evaluator other = Objects.requireNonNull(earlier);
        if (!(key instanceof Derived<?>)) {
            return outcome(key).equals(other.outcome(key));
        }
        List<Key<?>> read = other.reads.get(key);
        return read != null && read.stream().allMatch(this::hasEqualInputs);
    }

    /** Stops at the first difference, because the computation might not read the later keys anymore. */
    private boolean hasEqualReads(Key<?> key, Evaluator other) {
        List<Key<?>> read = other.reads.get(key);
        return read != null && read.stream().allMatch(each -> outcome(each).equals(other.outcomes.get(each)));
    }
}
