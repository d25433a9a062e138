package dev.praetor.model.session;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/**
 * Creates or destroys a session.
 */
@GoStruct("SessionRequest")
public record SessionRequest(
        String datacenter,
        String op,
        Session session,
        @Inline WriteRequest writeRequest) implements AddressedWrite {}
