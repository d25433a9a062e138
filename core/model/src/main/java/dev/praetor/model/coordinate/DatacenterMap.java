package dev.praetor.model.coordinate;

import dev.praetor.model.catalog.Coordinate;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The WAN coordinates of a datacenter's servers.
 *
 * @param areaId {@code wan}
 */
@GoStruct("DatacenterMap")
public record DatacenterMap(
        String datacenter,
        @Key("AreaID") String areaId,
        @Nullable List<Coordinate> coordinates) {}
