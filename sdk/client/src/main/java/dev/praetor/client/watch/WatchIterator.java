package dev.praetor.client.watch;

import java.util.Iterator;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/** A blocking iterator over the values of a watch. Not thread-safe. */
final class WatchIterator<T> implements Iterator<T> {

    private final LiveWatch<T> watch;
    private long seen;
    private @Nullable Numbered<T> next;

    WatchIterator(LiveWatch<T> watch) {
        this.watch = watch;
    }

    @Override
    public boolean hasNext() {
        if (next == null) {
            next = watch.newerThan(seen);
        }
        return next != null;
    }

    @Override
    public T next() {
        Numbered<T> current = hasNext() ? next : null;
        if (current == null) {
            throw new NoSuchElementException("the watch is closed");
        }
        seen = current.sequence();
        next = null;
        return current.value();
    }
}
