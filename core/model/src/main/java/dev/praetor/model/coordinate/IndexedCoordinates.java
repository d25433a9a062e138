package dev.praetor.model.coordinate;

import dev.praetor.model.catalog.Coordinate;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A response listing node coordinates. */
@GoStruct("IndexedCoordinates")
public record IndexedCoordinates(
        @Nullable List<Coordinate> coordinates, @Inline QueryMeta meta) {}
