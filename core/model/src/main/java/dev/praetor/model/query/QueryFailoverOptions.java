package dev.praetor.model.query;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where to fail over if the service has no local instances.
 *
 * @param nearestN the number of other datacenters to try, nearest first
 * @param datacenters tried next, in order
 * @param targets datacenters and peers to try in order; excludes the other two fields
 */
@GoStruct("QueryFailoverOptions")
public record QueryFailoverOptions(
        int nearestN,
        @Nullable List<String> datacenters,
        @Nullable List<QueryFailoverTarget> targets) {}
