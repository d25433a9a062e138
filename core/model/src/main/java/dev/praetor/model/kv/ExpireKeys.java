package dev.praetor.model.kv;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The log command that deletes keys whose deadline has passed. A key that was renewed in the meantime stays.
 *
 * @param now in milliseconds since 1970, by the leader's clock
 */
@GoStruct("ExpireKeys")
public record ExpireKeys(@Nullable List<Bytes> keys, long now) {}
