package dev.praetor.model.maintenance;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Enables or disables the maintenance mode of any node or service instance.
 *
 * @param serviceId empty for the whole node
 * @param enable required, so that an incomplete request cannot end maintenance
 * @param minPassing the number of instances that must still pass in each service that the drain affects
 * @param passedWithin if set, the drain ends only if the latest result of each check is a success that is no older
 */
@GoStruct("MaintenanceRequest")
public record MaintenanceRequest(
        String datacenter,
        String node,
        @Key("ServiceID") String serviceId,
        @Nullable Boolean enable,
        String reason,
        @OmitEmpty int minPassing,
        @OmitEmpty @Nullable Duration passedWithin,
        @Inline WriteRequest writeRequest)
        implements AddressedWrite {

    /** In the HTTP API, stands for the node of the agent that receives the request. */
    public static final String OWN_NODE = "_agent";

    private static final int MAX_REASON_BYTES = 1024;

    public boolean enables() {
        return Objects.requireNonNullElse(enable, false);
    }

    /** Whether the request has a condition, which servers before 0.10.0 would ignore. */
    public boolean isGuarded() {
        return minPassing > 0 || passedWithin != null;
    }

    /** Returns the error if this request is invalid. */
    public @Nullable String violation() {
        if (node.isEmpty()) {
            return "Must provide Node";
        }
        if (enable == null) {
            return "Must provide Enable";
        }
        if (!enable && !reason.isEmpty()) {
            return "Reason may only be provided when Enable is true";
        }
        if (minPassing < 0) {
            return "MinPassing must not be negative, but is " + minPassing;
        }
        if (!enable && minPassing > 0) {
            return "MinPassing may only be provided when Enable is true";
        }
        if (passedWithin != null && (enable || !passedWithin.isPositive())) {
            return "PassedWithin must be positive, and may only be provided when Enable is false";
        }
        int bytes = reason.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > MAX_REASON_BYTES) {
            return "Reason is too long: it has " + bytes + " bytes, and the limit is " + MAX_REASON_BYTES;
        }
        return reason.chars().anyMatch(Character::isISOControl)
                ? "Reason must be one line of text without control characters"
                : null;
    }
}
