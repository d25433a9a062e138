package dev.praetor.model.report;

import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import org.jspecify.annotations.Nullable;

/**
 * A {@link ConfigReport} with the current state of its instance and prefix.
 *
 * @param health the worst status of the checks of the instance and its node
 * @param pending whether a key under the prefix was written or deleted after {@code index}, or the instance has yet
 *     to report on the start or end of a candidate
 * @param rejectedSince in a rejection of the stored version, the index of the first in this run of rejections; else 0
 * @param acceptedIndex in such a rejection, the index of the last version that was not rejected; 0 if unknown
 * @param criticalCheck the ID of one of the instance's own critical checks; a node's would need {@code node:read}. It is
 *     that of maintenance mode only if no other check is critical
 * @param checks null if the report is redacted
 * @param drain null unless the instance or its node is in maintenance mode
 * @param registrationIndex the instance's create index, which tells it from a replacement with the same ID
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
        @Unsigned long modifyIndex,
        @OmitEmpty String candidate,
        @OmitEmpty @Unsigned long rejectedSince,
        @OmitEmpty @Unsigned long acceptedIndex,
        @OmitEmpty String criticalCheck,
        @OmitEmpty @Nullable InstanceChecks checks,
        @OmitEmpty @Nullable InstanceDrain drain,
        @OmitEmpty @Unsigned long registrationIndex) {

    /** The status of a row that stands for an instance without a report. */
    public static final String UNREPORTED = "unreported";

    public InstanceReport(
            String node,
            String serviceId,
            String serviceName,
            String prefix,
            @Unsigned long index,
            String status,
            String reason,
            String health,
            boolean pending,
            @Unsigned long modifyIndex) {
        this(
                node,
                serviceId,
                serviceName,
                prefix,
                index,
                status,
                reason,
                health,
                pending,
                modifyIndex,
                "",
                0,
                0,
                "",
                null,
                null,
                0);
    }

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

    public boolean isStopped() {
        return status.equals(ConfigReport.RESTART_NEEDED) && reason.equals(ConfigReport.NOT_RUNNING);
    }

    public boolean namesUnreadKeys() {
        return status.equals(ConfigReport.APPLIED) && reason.startsWith(ConfigReport.NOT_READ);
    }

    /** Returns this report without the reason and the names of its instance. */
    public InstanceReport redacted() {
        return new InstanceReport(
                "",
                "",
                "",
                prefix,
                index,
                status,
                "",
                health,
                pending,
                0,
                candidate,
                rejectedSince,
                acceptedIndex,
                "",
                null,
                null,
                0);
    }

    public boolean isRedacted() {
        return serviceId.isEmpty();
    }

    public boolean canBeCanary() {
        return !candidate.isEmpty();
    }

    /** Returns whether this report is about a candidate, and so says nothing about the stored version. */
    public boolean isOnCandidate() {
        return !candidate.isEmpty() && !candidate.equals(Candidate.NONE);
    }
}
