package dev.praetor.model.query;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import org.jspecify.annotations.Nullable;

/**
 * Creates, replaces or deletes a query.
 *
 * @param op one of the constants
 * @param query a delete uses only its ID
 */
@GoStruct("PreparedQueryRequest")
public record PreparedQueryRequest(
        String datacenter,
        String op,
        @Nullable PreparedQuery query,
        @Inline WriteRequest writeRequest) implements AddressedWrite {

    public static final String CREATE = "create";
    public static final String UPDATE = "update";
    public static final String DELETE = "delete";
}
