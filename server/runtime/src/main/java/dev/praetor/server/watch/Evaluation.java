package dev.praetor.server.watch;

import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Indexed;

/**
 * A query result.
 *
 * @param snapshotIndex the index of the snapshot for which it is known to be valid
 * @param result the result; the same object as long as its index is unchanged
 * @param encodings the cached encodings of the whole result
 */
record Evaluation<T>(@Unsigned long snapshotIndex, Indexed<T> result, SharedEncodings encodings) {

    Evaluation<T> validAt(@Unsigned long index) {
        return new Evaluation<>(index, result, encodings);
    }
}
