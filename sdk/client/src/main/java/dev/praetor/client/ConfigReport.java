package dev.praetor.client;

/**
 * What a service instance did with the keys under a prefix.
 *
 * {@snippet lang = java :
 * boolean done = client.configuration("myapp/config").reports().stream()
 *         .allMatch(report -> !report.pending() && report.status() == ConfigReport.Status.APPLIED);
 * }
 *
 * @param node the instance's node
 * @param serviceId the instance's ID
 * @param service the service name
 * @param prefix the prefix that the instance follows
 * @param index the index of the keys that it has seen
 * @param status what it did with them
 * @param reason the instance's own explanation; may be empty
 * @param health the worst status of the checks of the instance and its node; maintenance mode is critical
 * @param pending whether the status describes an earlier version or a candidate, instead of the stored keys
 */
public record ConfigReport(
        String node,
        String serviceId,
        String service,
        String prefix,
        long index,
        Status status,
        String reason,
        Health health,
        boolean pending) {

    /** The outcome of a configuration change. */
    public enum Status {
        /** The instance uses the new values. */
        APPLIED,
        /** The new values are invalid, so the instance keeps the previous ones. */
        REJECTED,
        /** Some of the new values take effect only after a restart. */
        RESTART_NEEDED
    }
}
