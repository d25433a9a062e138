package dev.praetor.model.replicas;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.GoTime;
import java.time.Instant;
import java.util.List;

/**
 * The result of a comparison of the replicas.
 *
 * @param status one of the constants
 * @param index the Raft index at which the states were compared
 * @param time when the comparison ended
 * @param differences the unresolved and the recently resolved differences, from this comparison and earlier ones
 */
@GoStruct("ReplicaReport")
public record ReplicaReport(
        String status, long index, Instant time, List<ReplicaResult> servers, List<ReplicaDifference> differences) {
    /** All servers were compared, and have the same state. */
    public static final String EQUAL = "equal";

    public static final String DIFFERENT = "different";

    /** No difference was found, but not every server was compared with every other. */
    public static final String INCOMPLETE = "incomplete";

    /** No comparison has ended since the server started. */
    public static final String NONE = "none";

    /** The caller must repeat its RPC with this report's index. The HTTP API never returns this status. */
    public static final String RUNNING = "running";

    public static ReplicaReport withoutResult(String status, long index) {
        return new ReplicaReport(status, index, GoTime.ZERO, List.of(), List.of());
    }
}
