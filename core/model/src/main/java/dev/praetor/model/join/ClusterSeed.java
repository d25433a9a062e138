package dev.praetor.model.join;

import dev.praetor.model.wire.GoStruct;

/**
 * The initial state that {@code praetor init} creates. The first server moves it into the Raft log.
 *
 * @param managementToken the secret of the initial management token
 */
@GoStruct("ClusterSeed")
public record ClusterSeed(ClusterAuthority authority, EnrolledNode node, String managementToken) {

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "ClusterSeed[node=" + node.name() + "]";
    }
}
