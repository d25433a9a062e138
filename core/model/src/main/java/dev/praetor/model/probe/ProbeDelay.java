package dev.praetor.model.probe;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;

/**
 * Says that the running probe of a {@link ProbeOrder} is overdue, or no longer is.
 *
 * @param suspicious whether the delay is evidence against the instance
 */
@GoStruct("ProbeDelay")
public record ProbeDelay(@Key("ID") long id, boolean overdue, boolean suspicious) {}
