package dev.praetor.model.federation;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import org.jspecify.annotations.Nullable;

/**
 * Writes or deletes a federation state.
 *
 * @param op one of the constants
 * @param state a delete uses only its datacenter
 */
@GoStruct("FederationStateRequest")
public record FederationStateRequest(
        String datacenter,
        String op,
        @Nullable FederationState state,
        @Inline WriteRequest writeRequest) implements AddressedWrite {

    public static final String UPSERT = "upsert";
    public static final String DELETE = "delete";
}
