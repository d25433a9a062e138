package dev.praetor.model.join;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import org.jspecify.annotations.Nullable;

/**
 * The response of {@code ClusterCA.Trust}.
 *
 * @param trust null if the CA has never been rotated
 */
@GoStruct("IndexedClusterTrust")
public record IndexedClusterTrust(
        @Nullable ClusterTrust trust, @Inline QueryMeta meta) {}
