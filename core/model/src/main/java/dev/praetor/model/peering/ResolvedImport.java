package dev.praetor.model.peering;

import dev.praetor.model.wire.GoStruct;

/** A service that a peer exports to this cluster. */
@GoStruct("api.ImportedService")
public record ResolvedImport(String service, String sourcePeer) {}
