package dev.praetor.agent.local;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;

/**
 * A check's result when the agent stopped.
 *
 * @param type the type that the catalog shows, which is empty for a standalone check in a file
 * @param kind how the check runs; empty if the file does not say
 * @param expires a TTL check's deadline in seconds since the epoch; 0 if it has passed, and for other checks
 */
@GoStruct("savedResult")
public record SavedResult(
        @Key("CheckID") String checkId,
        @Key("ServiceID") String serviceId,
        String type,
        String kind,
        String status,
        String output,
        long expires) {

    /** Whether the result applies to a check. After a change of the configuration, its ID may mean another check. */
    boolean belongsTo(LocalCheck check) {
        return serviceId.equals(check.check().serviceId())
                && (kind.isEmpty()
                        ? type.equals(check.check().type())
                        : kind.equals(check.kind().apiName()));
    }
}
