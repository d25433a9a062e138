package dev.praetor.model.migration;

import dev.praetor.model.wire.GoStruct;

/**
 * A Consul server in a migration.
 *
 * @param following whether it has Praetor's state and accepts Praetor's leader as its own
 */
@GoStruct("ConsulServerStatus")
public record ConsulServerStatus(String name, boolean following) {}
