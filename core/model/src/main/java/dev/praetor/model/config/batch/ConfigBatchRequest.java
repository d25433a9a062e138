package dev.praetor.model.config.batch;

import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.request.WriteRequestCodec;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.MsgpackWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes several config entries, or none if the resulting configuration is invalid.
 *
 * @param writes upserts, with or without check-and-set, each of a different entry
 * @param dryRun whether to report the outcome without writing; false in the log
 */
@GoStruct("ConfigBatchRequest")
public record ConfigBatchRequest(
        String datacenter,
        @Nullable List<ConfigEntryRequest> writes,
        boolean dryRun,
        @Inline WriteRequest writeRequest) implements AddressedWrite {

    public static final int MAX_ENTRIES = 128;
    public static final int MAX_BYTES = 1 << 20;

    /** Returns a write without a datacenter or token. */
    public static ConfigEntryRequest upsert(ConfigEntry entry) {
        return new ConfigEntryRequest("", ConfigEntryRequest.UPSERT, entry, WriteRequestCodec.ZERO);
    }

    /** Returns the command that the log stores for some writes. */
    public static ConfigBatchRequest command(List<ConfigEntryRequest> writes) {
        return new ConfigBatchRequest("", writes, false, WriteRequestCodec.ZERO);
    }

    public List<ConfigEntryRequest> writesOrEmpty() {
        return writes == null ? List.of() : writes;
    }

    /** Returns the limit that the request exceeds as an error message, or null if there is none. */
    public @Nullable String exceededLimit() {
        int count = writesOrEmpty().size();
        if (count > MAX_ENTRIES) {
            return "the write has " + count + " config entries; the limit is " + MAX_ENTRIES;
        }
        long bytes = MsgpackWriter.sizeOf(command(writesOrEmpty()), ConfigBatchRequestCodec.INSTANCE);
        return bytes > MAX_BYTES ? "the config entries take " + bytes + " bytes; the limit is " + MAX_BYTES : null;
    }
}
