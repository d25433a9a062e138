package dev.praetor.model.heartbeat;

import dev.praetor.model.wire.GoStruct;

/**
 * A position in one server's recent events.
 *
 * @param epoch a random number that identifies the server's process; 0 before the first response
 * @param sequence the number of events that the server had received
 */
@GoStruct("EventCursor")
public record EventCursor(long epoch, long sequence) {

    public static final EventCursor NONE = new EventCursor(0, 0);
}
