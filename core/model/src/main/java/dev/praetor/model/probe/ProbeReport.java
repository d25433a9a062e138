package dev.praetor.model.probe;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;

/**
 * A result for the order with this ID, after thresholds.
 *
 * @param inconclusive whether the server could not or would not send the probe
 */
@GoStruct("ProbeReport")
public record ProbeReport(@Key("ID") long id, String status, String output, boolean inconclusive) {}
