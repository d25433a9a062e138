package dev.praetor.model.report;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.Unsigned;

/**
 * A {@link ConfigReport} with the current state of its instance and prefix.
 *
 * @param health the worst status of the checks of the instance and its node
 * @param pending whether a key under the prefix was written or deleted after {@code index}
 */
@GoStruct("InstanceReport")
public record InstanceReport(
        String node,
        @Key("ServiceID") String serviceId,
        String serviceName,
        String prefix,
        @Unsigned long index,
        String status,
        String reason,
        String health,
        boolean pending,
        @Unsigned long modifyIndex) {

    /** Returns whether the instance will report again if this key is written or deleted. */
    public boolean follows(String key) {
        return key.startsWith(prefix);
    }

    /** Returns whether the instance had seen a write to a key that it {@link #follows} when it reported. */
    public boolean covers(@Unsigned long writeIndex) {
        return Long.compareUnsigned(index, writeIndex) >= 0;
    }

    public boolean isRejected() {
        return status.equals(ConfigReport.REJECTED);
    }

    /** Returns this report without the reason and the names of its instance. */
    public InstanceReport redacted() {
        return new InstanceReport("", "", "", prefix, index, status, "", health, pending, 0);
    }

    public boolean isRedacted() {
        return serviceId.isEmpty();
    }
}
