package dev.praetor.model.history;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a rollback.
 *
 * @param index the index of the write, or the current index if nothing had to change
 * @param changed the number of objects that were written or deleted
 * @param excluded the selected prefixes that were skipped, because history does not record them
 * @param expired the first {@link #MAX_EXPIRED} keys that were skipped, because their old value had a TTL, or a session had deleted them
 */
@GoStruct("RollbackResponse")
public record RollbackResponse(
        @Unsigned long index,
        int changed,
        @OmitEmpty @Nullable List<String> excluded,
        @OmitEmpty @Nullable List<String> expired) {

    public static final int MAX_EXPIRED = 100;
}
