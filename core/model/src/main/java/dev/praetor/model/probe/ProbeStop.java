package dev.praetor.model.probe;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;

/** Cancels the {@link ProbeOrder} with this ID. */
@GoStruct("ProbeStop")
public record ProbeStop(@Key("ID") long id) {}
