package dev.praetor.model.migration;

import dev.praetor.model.wire.GoStruct;

/**
 * A position in Consul's log.
 *
 * @param index the last entry that the state includes
 * @param release the release of Consul that applies the log, such as 115 for 1.15
 */
@GoStruct("ReplayPosition")
public record ReplayPosition(long index, int release) {
    public ReplayPosition at(long newIndex) {
        return new ReplayPosition(newIndex, release);
    }
}
