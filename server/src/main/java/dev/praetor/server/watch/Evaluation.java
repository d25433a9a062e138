package dev.praetor.server.watch;

import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Indexed;

/**
 * A query result.
 *
 * @param at the index of the snapshot for which it is known to be valid
 * @param found the result; the same object as long as its index is unchanged
 * @param encodings the cached encodings of the whole result
 */
record Evaluation<T>(@Unsigned long at, Indexed<T> found, SharedEncodings encodings) {

    Evaluation<T> holdingAt(@Unsigned long index) {
        return new Evaluation<>(index, found, encodings);
    }
}
