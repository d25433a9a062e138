package dev.praetor.model.config.gateway;

import dev.praetor.model.wire.GoStruct;

/** Match criteria for a path. */
@GoStruct("HTTPPathMatch")
public record HTTPPathMatch(String match, String value) {}
