package dev.praetor.client;

/**
 * The latest result of a health check.
 *
 * {@snippet lang = java :
 * for (InstanceHealth orders : client.services().health("orders")) {
 *     for (CheckResult check : orders.checks()) {
 *         System.out.println(check.name() + " is " + check.status() + ": " + check.output());
 *     }
 * }
 * }
 *
 * @param id the check ID, unique per node
 * @param name the check name
 * @param status the status
 * @param output the output of the last run, or the reason for maintenance
 * @param serviceId the ID of the checked instance, or an empty string for a node check
 */
public record CheckResult(String id, String name, Health status, String output, String serviceId) {}
