package dev.praetor.model.mesh;

import dev.praetor.model.catalog.ServiceName;
import dev.praetor.model.wire.GoStruct;

/**
 * The service of a {@link VirtualIpRecord}.
 *
 * @param name set instead of the other fields before Consul 1.13
 */
@GoStruct("PeeredServiceName")
public record VirtualIpRecordName(ServiceName serviceName, String peer, String name) {}
