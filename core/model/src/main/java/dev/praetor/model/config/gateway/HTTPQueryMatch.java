package dev.praetor.model.config.gateway;

import dev.praetor.model.wire.GoStruct;

/** Match criteria for a query parameter. */
@GoStruct("HTTPQueryMatch")
public record HTTPQueryMatch(String match, String name, String value) {}
