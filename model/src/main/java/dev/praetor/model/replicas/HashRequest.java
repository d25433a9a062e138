package dev.praetor.model.replicas;

import dev.praetor.model.wire.GoStruct;

/** Requests a server's hashes at the {@link Checkpoint} with this ID. */
@GoStruct("ReplicaHashRequest")
public record HashRequest(String checkpoint) {}
