package dev.praetor.model.config.gateway;

import dev.praetor.model.config.entry.ResourceReference;
import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The routes and certificates bound to one listener. */
@GoStruct("BoundAPIGatewayListener")
public record BoundAPIGatewayListener(
        String name,
        @Nullable List<ResourceReference> routes,
        @Nullable List<ResourceReference> certificates) {}
