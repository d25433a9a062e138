package dev.praetor.model.request;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;

/** The index that a server must have applied before it responds to a read. */
@GoStruct("MinIndex")
public record MinIndex(@Unsigned long index) {}
