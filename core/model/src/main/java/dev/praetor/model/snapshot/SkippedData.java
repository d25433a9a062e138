package dev.praetor.model.snapshot;

import dev.praetor.model.wire.GoStruct;

/**
 * A record type, config entry kind or field in a snapshot that Praetor does not know.
 *
 * @param name such as {@code record type 50} or {@code field Timeout of service-defaults}
 * @param count how often the snapshot contains it
 */
@GoStruct("SkippedData")
public record SkippedData(String name, long count) {

    /** Returns the name and the count, for messages. */
    public String describe() {
        return name + " (" + count + ")";
    }
}
