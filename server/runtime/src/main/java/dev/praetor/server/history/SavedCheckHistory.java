package dev.praetor.server.history;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The history that a server persists across restarts.
 *
 * @param known the index of the state that the statuses describe
 * @param floor the index of the last user snapshot restore
 * @param savedMillis when the history was saved, in epoch milliseconds
 */
@GoStruct("SavedCheckHistory")
record SavedCheckHistory(
        @Nullable List<Moment> moments,
        @Nullable List<CheckStatus> statuses,
        @Unsigned long known,
        @Unsigned long floor,
        long savedMillis) {

    static final SavedCheckHistory NONE = new SavedCheckHistory(null, null, 0, 0, 0);
}
