package dev.praetor.model.join;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;

/**
 * The body of {@code POST /v1/praetor/join-token}.
 *
 * @param ttl a Go duration
 */
@GoStruct("JoinTokenOptions")
public record JoinTokenOptions(boolean server, @Key("TTL") String ttl, int uses) {

    public static final JoinTokenOptions DEFAULT = new JoinTokenOptions(false, "1h", 1);
}
