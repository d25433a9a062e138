package dev.praetor.model.event;

import dev.praetor.base.Bytes;
import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import org.jspecify.annotations.Nullable;

/**
 * Asks a server to broadcast an event to all agents in its datacenter.
 *
 * @param payload the whole event, encoded by {@link UserEventEncoding}
 */
@GoStruct("EventFireRequest")
public record EventFireRequest(
        String datacenter,
        String name,
        @Nullable Bytes payload,
        @Inline QueryOptions options) implements AddressedRead {}
