package dev.praetor.model.mesh;

import dev.praetor.model.wire.GoStruct;

/**
 * Turns on virtual IPs and assigns them to existing services.
 *
 * @param limit the maximum number of instances and config entries to process in this command
 */
@GoStruct("EnableVirtualIPsRequest")
public record EnableVirtualIpsRequest(int limit) {}
