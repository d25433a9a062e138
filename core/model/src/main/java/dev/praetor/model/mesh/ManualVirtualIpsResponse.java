package dev.praetor.model.mesh;

import dev.praetor.model.central.PeeredServiceName;
import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of assigning manual virtual IPs.
 *
 * @param found whether the service has an automatic virtual IP; if not, nothing was changed
 * @param unassignedFrom the services that lost one of the addresses
 */
@GoStruct("AssignServiceManualVIPsResponse")
public record ManualVirtualIpsResponse(
        boolean found, @Nullable List<PeeredServiceName> unassignedFrom) {}
