package dev.praetor.state.txn;

import dev.praetor.model.txn.TxnResult;
import dev.praetor.state.kv.KeyRange;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The results of a transaction, in order. A {@code get-tree} is stored as a {@link KeyRange}, so applying it takes
 * constant time and memory however many keys it matches.
 *
 * <p>Endpoints use {@link #visit}. The {@link List} methods expand every range and are meant for comparing results.
 * Filled by the thread that runs the transaction, then only read.
 */
public final class TxnResults extends AbstractList<TxnResult> {

    private final List<Part> parts = new ArrayList<>();
    private volatile @Nullable List<TxnResult> expanded;

    private sealed interface Part {}

    private record Row(TxnResult result) implements Part {}

    private record Range(KeyRange keys) implements Part {}

    TxnResults() {}

    /** Returns results that were decoded. */
    public static TxnResults copyOf(List<TxnResult> rows) {
        TxnResults results = new TxnResults();
        rows.forEach(results::add);
        return results;
    }

    /** Returns whether a result is a range, which can be of any size. */
    public boolean hasRange() {
        return parts.stream().anyMatch(Range.class::isInstance);
    }

    @Override
    public boolean add(TxnResult result) {
        return parts.add(new Row(result));
    }

    void addRange(KeyRange keys) {
        parts.add(new Range(keys));
    }

    /** Passes single results and key ranges to their visitors, in the order of the operations. */
    public void visit(Consumer<TxnResult> rows, Consumer<KeyRange> ranges) {
        for (Part part : parts) {
            switch (part) {
                case Row(TxnResult result) -> rows.accept(result);
                case Range(KeyRange keys) -> ranges.accept(keys);
            }
        }
    }

    @Override
    public TxnResult get(int index) {
        return expanded().get(index);
    }

    @Override
    public int size() {
        return expanded().size();
    }

    private List<TxnResult> expanded() {
        List<TxnResult> cached = expanded;
        if (cached != null) {
            return cached;
        }
        List<TxnResult> all = new ArrayList<>();
        visit(all::add, keys -> keys.forEach(entry -> all.add(ReadOperations.of(entry))));
        expanded = all;
        return all;
    }
}
