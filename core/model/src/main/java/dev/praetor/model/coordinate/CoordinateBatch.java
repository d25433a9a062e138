package dev.praetor.model.coordinate;

import dev.praetor.model.catalog.Coordinate;
import java.util.List;

/** A batch of coordinate updates, encoded as a bare list in the Raft log (wire-rpc.md section 9, type 6). */
public record CoordinateBatch(List<Coordinate> coordinates) {

    public CoordinateBatch {
        coordinates = List.copyOf(coordinates);
    }
}
