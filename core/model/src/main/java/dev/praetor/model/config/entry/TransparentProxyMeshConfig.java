package dev.praetor.model.config.entry;

import dev.praetor.model.wire.GoStruct;

/**
 * Mesh-wide transparent proxy settings.
 *
 * @param meshDestinationsOnly whether to block traffic to destinations outside the mesh
 */
@GoStruct("TransparentProxyMeshConfig")
public record TransparentProxyMeshConfig(boolean meshDestinationsOnly) {}
