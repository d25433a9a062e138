package dev.praetor.model.config.gateway;

import dev.praetor.model.wire.GoStruct;

/** The destination of a TCP route. */
@GoStruct("TCPService")
public record TCPService(String name) {}
