package dev.praetor.model.report;

import dev.praetor.base.text.Excerpt;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.maintenance.MaintenanceChecks;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The maintenance mode of an instance or its node.
 *
 * @param index that of the write that started it
 * @param reason user text; empty for a node, because reading that takes {@code node:read}
 * @param afterFailure whether one of the instance's own checks has been critical since before that write. It can be false
 *     although one has, because a new output also counts as a change
 */
@GoStruct("InstanceDrain")
public record InstanceDrain(
        @Key("CheckID") String checkId,
        @Unsigned long index,
        @OmitEmpty String reason,
        @OmitEmpty boolean afterFailure) {

    /** Returns the earlier drain if there are two, or null if there is none. */
    public static @Nullable InstanceDrain of(List<HealthCheck> own, List<HealthCheck> ofNode) {
        return Stream.concat(own.stream(), ofNode.stream())
                .filter(check -> check.isMaintenance() && check.isCritical())
                .min(Comparator.comparingLong(check -> check.raftIndex().createIndex()))
                .map(drain -> of(drain, own))
                .orElse(null);
    }

    private static InstanceDrain of(HealthCheck drain, List<HealthCheck> own) {
        @Unsigned long index = drain.raftIndex().createIndex();
        return new InstanceDrain(
                drain.checkId(),
                index,
                drain.serviceId().isEmpty()
                        ? ""
                        : Excerpt.of(MaintenanceChecks.reasonIn(drain.notes()), ConfigReport.MAX_REASON_BYTES),
                own.stream()
                        .anyMatch(
                                check -> check.isCritical() && check.raftIndex().modifyIndex() < index));
    }

    public boolean isOfNode() {
        return checkId.equals(HealthCheck.NODE_MAINTENANCE);
    }
}
