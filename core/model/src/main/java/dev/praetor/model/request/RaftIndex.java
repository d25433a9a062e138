package dev.praetor.model.request;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;

/** The indexes at which a row was created and last modified. Both are 0 if it was never stored. */
@GoStruct("RaftIndex")
public record RaftIndex(
        @Unsigned long createIndex, @Unsigned long modifyIndex) {}
