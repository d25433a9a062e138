package dev.praetor.model.replicas;

import dev.praetor.model.wire.GoStruct;

/**
 * Requests a server's hashes at the {@link Checkpoint} with this ID.
 *
 * @param hurried whether an operator is waiting for the result
 */
@GoStruct("ReplicaHashRequest")
public record HashRequest(String checkpoint, boolean hurried) {}
