package dev.praetor.model.query;

import dev.praetor.model.wire.GoStruct;

/** A datacenter, or a peer, to search in. */
@GoStruct("QueryFailoverTarget")
public record QueryFailoverTarget(String peer, String datacenter) {}
