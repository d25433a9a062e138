package dev.praetor.model.removal;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import java.time.Instant;

/**
 * Records a removal until the service's agent acknowledges it.
 *
 * @param time the time of the removal, by the leader's clock
 */
@GoStruct("RemovalMark")
public record RemovalMark(@Key("ServiceID") String serviceId, Instant time) {}
