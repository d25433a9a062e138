package dev.praetor.model.mesh;

import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Replaces the manual virtual IPs of a service. */
@GoStruct("AssignServiceManualVIPsRequest")
public record ManualVirtualIpsRequest(
        String service,
        @Key("ManualVIPs") @Nullable List<String> manualIps,
        @Inline DCSpecificRequest target) {}
