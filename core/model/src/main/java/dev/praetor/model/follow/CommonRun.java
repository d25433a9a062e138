package dev.praetor.model.follow;

import dev.praetor.model.wire.GoStruct;

/** Consecutive rows that start at position {@code from} of one result, and at {@code to} of a later one. */
@GoStruct("CommonRun")
public record CommonRun(int from, int to, int length) {}
