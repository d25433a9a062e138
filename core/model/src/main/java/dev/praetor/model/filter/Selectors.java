package dev.praetor.model.filter;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a record that filter expressions may name. Generated as {@code <Name>Selectors.ALL} for records marked
 * {@link Filterable}.
 *
 * @param <T> the record
 */
public final class Selectors<T> extends Shape<T> {

    private final Consumer<Builder<T>> collector;

    /** Built on first use, because most processes filter few record types. Racing threads build the same map. */
    private volatile @Nullable Map<String, Field<T, ?>> fields;

    private Selectors(Consumer<Builder<T>> collector) {
        this.collector = collector;
    }

    private record Field<T, V>(Shape<V> shape, Function<T, @Nullable V> accessor) {

        Predicate<@Nullable T> condition(Expression.Match match, int at) {
            Predicate<@Nullable V> condition = shape.condition(match, at);
            return value -> condition.test(value == null ? null : accessor.apply(value));
        }
    }

    /**
     * Creates the selectors of a record.
     *
     * @param collector adds the fields; must be deterministic
     */
    public static <T> Selectors<T> of(Consumer<Builder<T>> collector) {
        return new Selectors<>(collector);
    }

    /** Collects the fields of a record. Not thread-safe. */
    public static final class Builder<T> {

        private final Map<String, Field<T, ?>> fields = new HashMap<>();

        private Builder() {}

        public <V> Builder<T> add(String name, Shape<V> shape, Function<T, @Nullable V> accessor) {
            fields.put(name, new Field<>(shape, accessor));
            return this;
        }
    }

    private Map<String, Field<T, ?>> fields() {
        Map<String, Field<T, ?>> known = fields;
        if (known == null) {
            Builder<T> builder = new Builder<>();
            collector.accept(builder);
            known = Map.copyOf(builder.fields);
            fields = known;
        }
        return known;
    }

    @Override
    Predicate<@Nullable T> condition(Expression.Match match, int at) {
        if (at == match.selector().size()) {
            throw match.invalidOperator();
        }
        Field<T, ?> field = fields().get(match.selector().get(at));
        if (field == null) {
            throw match.invalidSelector(at);
        }
        return field.condition(match, at + 1);
    }
}
