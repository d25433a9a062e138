package dev.praetor.interop.fault.check;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A sequential specification: the behavior that a single client would observe. Pure.
 *
 * @param <S> the state of a part, compared with {@code equals}
 * @param <I> the request type
 * @param <O> the response type
 */
public interface Model<S, I, O> {

    /** Returns this model refined with facts that can only be derived from the whole history. */
    default Model<S, I, O> withHistory(List<Operation<I, O>> history) {
        return this;
    }

    /**
     * Returns the part of the state that an operation touches. A history is linearizable if the history of each part is
     * (Herlihy and Wing 1990, theorem 1).
     */
    Object part(I input);

    /** Returns the initial state of every part. */
    S initial();

    /**
     * Returns the state after an operation.
     *
     * @param output the response, or null if it is unknown
     * @return null if the operation cannot produce this response in this state
     */
    @Nullable
    S step(S state, I input, @Nullable O output);

    /**
     * Returns whether the request and response show that the operation changed nothing, as with a read or a rejected
     * write. The search places such an operation as soon as its response fits, and ignores it if it has no response.
     */
    boolean isReadOnly(I input, @Nullable O output);

    /**
     * Returns whether an operation may depend on the effect of a write. Used only to shorten reports, which omit
     * unanswered writes that no remaining operation depends on.
     */
    boolean dependsOn(Operation<I, O> operation, I write);
}
