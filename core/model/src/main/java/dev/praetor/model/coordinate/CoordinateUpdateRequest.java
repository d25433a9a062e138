package dev.praetor.model.coordinate;

import dev.praetor.model.catalog.Coord;
import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import org.jspecify.annotations.Nullable;

/**
 * Updates the coordinate of a node.
 *
 * @param segment the network segment; empty for the default
 */
@GoStruct("CoordinateUpdateRequest")
public record CoordinateUpdateRequest(
        String datacenter,
        String node,
        String segment,
        @Nullable Coord coord,
        @Inline WriteRequest writeRequest) implements AddressedWrite {}
