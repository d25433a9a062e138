package dev.praetor.state.kv;

import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.StateReader;
import org.jspecify.annotations.Nullable;

/** A query of a key or prefix, whose index clients compare with the keys' own. */
public interface KeyQuery<T extends @Nullable Object> extends Query<T> {

    /** Returns the index of the result's last change without any floor, or 0 if the result is empty. */
    @Unsigned
    long ownIndex(StateReader state);
}
