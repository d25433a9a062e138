package dev.praetor.model.explain;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;

/**
 * Explains a check that is not passing.
 *
 * @param service empty for a node check
 * @param since when the check entered this status (RFC 3339); empty if unknown
 * @param before an upper bound on that time if {@code since} is empty; otherwise empty
 * @param cure a sentence on how to make the check pass
 * @param held whether flap damping holds the check critical
 * @param probedBy the node name of the server that runs the check; only the leader knows it
 */
@GoStruct("ExplainedCheck")
public record ExplainedCheck(
        String node,
        String service,
        @Key("ServiceID") String serviceId,
        @Key("CheckID") String checkId,
        String name,
        String type,
        String status,
        String notes,
        String output,
        String since,
        String before,
        String cure,
        @OmitEmpty boolean held,
        @OmitEmpty String probedBy) {}
