package dev.praetor.model.history;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Unsigned;

/**
 * Restores keys or a config entry to their content at a point.
 *
 * @param kind {@code key} or {@code config}
 * @param to the {@link Point}
 * @param checked whether the request fails if a selected object changed after {@code cas}
 */
@GoStruct("RollbackRequest")
public record RollbackRequest(
        String datacenter,
        String kind,
        NameFilter names,
        String to,
        boolean checked,
        @Unsigned long cas,
        @Inline WriteRequest writeRequest)
        implements AddressedWrite {}
