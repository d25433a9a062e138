package dev.praetor.model.intention;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import org.jspecify.annotations.Nullable;

/**
 * Writes or deletes an intention.
 *
 * @param op one of the constants
 * @param intention a delete uses only its ID or, if that is empty, its service names
 */
@GoStruct(value = "IntentionRequest", nilFields = "Mutation")
public record IntentionRequest(
        String datacenter,
        String op,
        @Nullable Intention intention,
        @Inline WriteRequest writeRequest) implements AddressedWrite {

    /** Creates an intention and assigns it an ID. */
    public static final String CREATE = "create";

    /** Replaces an intention by ID. */
    public static final String UPDATE = "update";

    /** Writes an intention by source and destination. */
    public static final String UPSERT = "upsert";

    public static final String DELETE = "delete";
}
