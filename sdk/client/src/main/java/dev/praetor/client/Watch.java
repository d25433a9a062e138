package dev.praetor.client;

import java.time.Duration;
import java.util.Iterator;
import java.util.concurrent.Flow;
import java.util.function.Consumer;

/**
 * A value that stays in sync with the cluster and survives agent and network failures.
 *
 * {@snippet lang = java :
 * Watch<Optional<String>> color = client.keys().watch("app/color");
 * color.onChange(value -> System.out.println(value.orElse("grey")));
 * }
 *
 * <p>Read it with {@link #current}, with listeners, by iterating, or as a {@link Flow.Publisher}. A slow consumer may
 * skip intermediate values but always receives the latest one. Thread-safe.
 *
 * @param <T> the value type
 */
public interface Watch<T> extends Flow.Publisher<T>, Iterable<T>, AutoCloseable {

    /**
     * Returns the latest known value. Blocks only until the first value arrives, at most for the call timeout.
     *
     * @return the value
     * @throws PraetorException if there is no value yet: no agent has responded, the value is invalid or hidden by
     *     ACLs, the watch is closed, or the thread is interrupted. A later call may succeed
     */
    T current();

    /**
     * Adds a listener that receives the current value and then each change. Calls to a listener never overlap.
     *
     * @param listener the listener; it should not block, because that delays other listeners
     * @return this watch
     */
    Watch<T> onChange(Consumer<? super T> listener);

    /**
     * Adds a listener for errors such as an unreadable value or a missing permission. The watch keeps its last good
     * value. Without a listener, these errors are logged.
     *
     * @param listener the listener; it also receives the current error, if there is one
     * @return this watch
     */
    Watch<T> onProblem(Consumer<? super PraetorException> listener);

    /**
     * Returns how long this watch has been unable to reach the cluster.
     *
     * @return the duration of the outage, or zero if the cluster is reachable
     */
    Duration silence();

    /**
     * Returns a blocking iterator over the current value and each later change. Iteration ends when the watch is
     * closed. Use it on a dedicated thread.
     *
     * @return an iterator, which is not thread-safe
     */
    @Override
    Iterator<T> iterator();

    /** Stops the watch. Listeners receive no further calls. */
    @Override
    void close();
}
