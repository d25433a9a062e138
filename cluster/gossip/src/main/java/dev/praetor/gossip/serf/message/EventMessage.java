package dev.praetor.gossip.serf.message;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.Unsigned;
import org.jspecify.annotations.Nullable;

/**
 * A user event.
 *
 * @param lTime the time on the event clock
 * @param coalesce whether a newer event with the same name supersedes this one
 */
@GoStruct("serf.messageUserEvent")
public record EventMessage(
        @Unsigned long lTime,
        String name,
        @Nullable Bytes payload,
        @Key("CC") boolean coalesce) {}
