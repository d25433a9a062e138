package dev.praetor.server.endpoint;

import dev.praetor.model.filter.Filter;
import dev.praetor.server.watch.ViewRule;
import java.util.List;

/** A view of the rows that match a filter expression. */
public record ExpressionView<T>(Filter<T> filter) implements ViewRule<List<T>, List<T>> {

    @Override
    public List<T> apply(List<T> rows) {
        return filter.isEmpty() ? rows : Filters.keep(rows, filter);
    }
}
