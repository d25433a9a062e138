package dev.praetor.model.replicas;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A server's progress with one {@link Checkpoint}.
 *
 * @param id its node ID, because another server may have taken over its address
 * @param version its build; only the hashes of equal builds are comparable
 * @param incarnation changes when the server restarts
 * @param ready whether it has caught up, and is neither being repaired nor about to be
 * @param reached whether it has applied the checkpoint
 * @param hashes by table name; null until all are computed
 * @param error why it will have no hashes; empty if it has them or still may
 * @param concluded whether it has collected the other servers' hashes
 * @param slow whether its disk is too slow for an election
 */
@GoStruct("ReplicaHashResponse")
public record HashResponse(
        @Key("ID") String id,
        String version,
        String incarnation,
        boolean ready,
        boolean reached,
        @Nullable Map<String, String> hashes,
        String error,
        boolean concluded,
        boolean slow) {
    /** Returns a substitute response for a server that sent none. */
    public static HashResponse failed(String id, String error) {
        return new HashResponse(id, "", "", false, false, null, error, false, false);
    }
}
