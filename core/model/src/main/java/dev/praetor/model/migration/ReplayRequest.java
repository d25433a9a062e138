package dev.praetor.model.migration;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Starts a replay of Consul's log, or applies a batch of its entries.
 *
 * @param floor the index of the restore that the replay continues, which identifies the attempt
 * @param previous the index in Consul's log that the state must be at; 0 starts a replay
 * @param next the position after this request
 * @param writes the entries of the batch that can change the state, in order
 */
@GoStruct("ReplayRequest")
public record ReplayRequest(long floor, long previous, ReplayPosition next, List<ReplayedWrite> writes) {
    public ReplayRequest(long floor, long previous, ReplayPosition next, @Nullable List<ReplayedWrite> writes) {
        this.floor = floor;
        this.previous = previous;
        this.next = next;
        this.writes = writes == null ? List.of() : List.copyOf(writes);
    }

    /** Declares that the state just restored is Consul's at a position. */
    public static ReplayRequest start(long floor, ReplayPosition snapshot) {
        return new ReplayRequest(floor, 0, snapshot, List.of());
    }
}
