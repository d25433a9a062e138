package dev.praetor.model.config.gateway;

import dev.praetor.model.wire.GoStruct;

/** The replacement for a matched path. */
@GoStruct("URLRewrite")
public record URLRewrite(String path) {}
