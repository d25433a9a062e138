package dev.praetor.gossip.serf.message;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A member's response to a keyring query.
 *
 * @param result whether the operation succeeded
 * @param message the error, or a notice that the key list is truncated
 * @param keys the Base64 keys, primary first; set only when listing keys
 * @param primaryKey the Base64 primary key
 */
@GoStruct("serf.nodeKeyResponse")
public record KeyResponse(
        boolean result, String message, @Nullable List<String> keys, String primaryKey) {}
