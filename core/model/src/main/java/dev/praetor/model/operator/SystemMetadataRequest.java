package dev.praetor.model.operator;

import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/**
 * Writes or deletes a system metadata entry.
 *
 * @param op {@link #UPSERT} or {@link #DELETE}
 * @param entry for {@code DELETE}, its modify index must match the stored one unless it is 0
 */
@GoStruct("SystemMetadataRequest")
public record SystemMetadataRequest(
        String datacenter,
        String op,
        SystemMetadataEntry entry,
        @Inline WriteRequest writeRequest) {

    public static final String UPSERT = "upsert";
    public static final String DELETE = "delete";
}
