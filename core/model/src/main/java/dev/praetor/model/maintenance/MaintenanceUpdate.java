package dev.praetor.model.maintenance;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/** An agent's progress with a maintenance order. */
@GoStruct("MaintenanceUpdate")
public record MaintenanceUpdate(
        String datacenter,
        String node,
        @Key("OrderID") String orderId,
        String step,
        @Inline WriteRequest writeRequest) implements AddressedWrite {

    /** The agent will apply the order if the leader responds with true. */
    public static final String CLAIM = "claim";

    /** {@link #CLAIM} for an order whose condition holds. Agents before 0.10.0 ignore the condition, and never send this. */
    public static final String CLAIM_PASSED = "claim-passed";

    /** A check has no success that is recent enough, so the agent will not apply the order. */
    public static final String NOT_PASSED = "not-passed";

    /** The agent does not have the instance, and will not apply the order. */
    public static final String DECLINE = "decline";

    /** The change is in effect and on the agent's disk. */
    public static final String SAVED = "saved";

    /** The change is in effect, but a restart would undo it. */
    public static final String UNSAVED = "unsaved";
}
