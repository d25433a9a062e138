package dev.praetor.model.config;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import org.jspecify.annotations.Nullable;

/**
 * Writes or deletes an entry. Snapshot records use the same encoding, with an empty operation.
 *
 * @param op one of the constants; empty for an agent's unconditional delete
 * @param entry may be {@code null}; a delete uses only its kind, name and, for {@link #DELETE_CAS}, modify index
 */
public record ConfigEntryRequest(
        String datacenter, String op, @Nullable ConfigEntry entry, WriteRequest writeRequest)
        implements AddressedWrite {

    public static final String UPSERT = "upsert";

    /** Writes if the stored modify index matches the request's. Index 0 means that the entry must not exist. */
    public static final String UPSERT_CAS = "upsert-cas";

    /** Like {@link #UPSERT_CAS}, but also writes the controller status. */
    public static final String UPSERT_WITH_STATUS_CAS = "upsert-with-status-cas";

    public static final String DELETE = "delete";
    public static final String DELETE_CAS = "delete-cas";
}
