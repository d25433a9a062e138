package dev.praetor.model.join;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.time.Instant;

/**
 * A join token as the API returns it.
 *
 * @param token the {@linkplain JoinToken encoded token}; empty except in the response that creates it
 * @param uses the remaining uses
 */
@GoStruct("JoinTokenInfo")
public record JoinTokenInfo(
        @Key("ID") String id, @OmitEmpty String token, boolean server, int uses, Instant expirationTime) {

    /** Omits the token. */
    @Override
    public String toString() {
        return "JoinTokenInfo[id=" + id + "]";
    }
}
