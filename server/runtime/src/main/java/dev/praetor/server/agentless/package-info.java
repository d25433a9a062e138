/** The leader's handling of checks without an agent: statuses, TTLs and leases. */
@NullMarked
package dev.praetor.server.agentless;

import org.jspecify.annotations.NullMarked;
