package dev.praetor.model.kv;

import dev.praetor.base.Bytes;
import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Unsigned;
import java.util.Arrays;

/**
 * Writes and deletes keys under a prefix in one command.
 *
 * @param prefix empty, or ends with a slash
 * @param checked whether the request fails if a key under the prefix changed after {@code cas}
 * @param ownKeys limits that condition to the keys in {@code changes}
 * @param rejectTtl whether the request fails if it would change a key that has a TTL, which no later sync could restore
 * @param message stored with the history records
 */
@GoStruct("SyncRequest")
public record SyncRequest(
        String datacenter,
        Bytes prefix,
        SyncChanges changes,
        boolean checked,
        @Unsigned long cas,
        boolean ownKeys,
        boolean rejectTtl,
        String message,
        @Inline WriteRequest writeRequest)
        implements AddressedWrite {

    public static final String PATH = "/v1/praetor/sync";

    /** A dry run has its own route and method, so that a lost parameter cannot make it write. */
    public static final String CHECK_PATH = "/v1/praetor/sync-check";

    /** Small, because every history record of the sync repeats the message. */
    public static final int MAX_MESSAGE_BYTES = 256;

    /** Precedes the index at the end of a conflict's message. Jobs recognize a restore by it. */
    public static final String RESTORED_AFTER = ": a snapshot was restored after cas index ";

    /** Keeps every key that a sync creates short enough for the URL of a read or delete. */
    public static final int MAX_KEY_BYTES = 64 * 1024;

    /** Returns a prefix that ends with a slash, so that {@code shop} does not select {@code shop-dev/}. */
    public static Bytes directory(Bytes prefix) {
        if (prefix.isEmpty() || prefix.at(prefix.length() - 1) == '/') {
            return prefix;
        }
        byte[] longer = Arrays.copyOf(prefix.array(), prefix.length() + 1);
        longer[prefix.length()] = '/';
        return Bytes.wrap(longer);
    }
}
