package dev.praetor.model.central;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;

/** The name of an upstream, as agents before Consul 1.15 send it. */
@GoStruct("ServiceID")
public record ServiceId(@Key("ID") String id) {}
