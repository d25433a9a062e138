package dev.praetor.model.join;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.Unsigned;
import java.time.Instant;

/**
 * A join token as servers store it.
 *
 * @param hash the SHA-256 of the secret, in hex
 * @param server whether the token enrolls servers instead of client agents
 * @param uses the remaining uses
 */
@GoStruct("StoredJoinToken")
public record StoredJoinToken(
        @Key("ID") String id,
        String hash,
        boolean server,
        int uses,
        Instant expirationTime,
        @Unsigned long modifyIndex) {

    public boolean isUsable(Instant now) {
        return uses > 0 && now.isBefore(expirationTime);
    }
}
