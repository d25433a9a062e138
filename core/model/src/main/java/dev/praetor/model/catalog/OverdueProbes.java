package dev.praetor.model.catalog;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An agent's report on the checks whose probes are taking much longer than usual. A check that has failed is in neither list.
 *
 * @param overdue the IDs of all such checks
 * @param recovered the IDs of earlier reports whose checks have succeeded after all
 */
@GoStruct("OverdueProbes")
public record OverdueProbes(
        String datacenter,
        String node,
        @Nullable List<String> overdue,
        @Nullable List<String> recovered,
        @Inline WriteRequest writeRequest)
        implements AddressedWrite {

    /** How often an agent repeats its report. */
    public static final Duration PERIOD = Duration.ofSeconds(2);
}
