package dev.praetor.model.query;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;

/**
 * Settings for DNS responses.
 *
 * @param ttl a Go duration; empty for the service's TTL
 */
@GoStruct("QueryDNSOptions")
public record QueryDNSOptions(@Key("TTL") String ttl) {}
