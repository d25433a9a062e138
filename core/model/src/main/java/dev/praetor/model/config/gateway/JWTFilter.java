package dev.praetor.model.config.gateway;

import dev.praetor.model.wire.GoStruct;

/** A JWT filter. Its fields exist only in Consul Enterprise. */
@GoStruct("JWTFilter")
public record JWTFilter() {}
