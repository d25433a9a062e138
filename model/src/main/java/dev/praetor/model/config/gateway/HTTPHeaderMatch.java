package dev.praetor.model.config.gateway;

import dev.praetor.model.wire.GoStruct;

/** Match criteria for a header. */
@GoStruct("HTTPHeaderMatch")
public record HTTPHeaderMatch(String match, String name, String value) {}
