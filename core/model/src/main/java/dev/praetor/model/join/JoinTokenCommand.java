package dev.praetor.model.join;

import dev.praetor.model.wire.GoStruct;
import java.time.Instant;

/**
 * The Raft command that creates or deletes a join token.
 *
 * @param token only its ID matters for a deletion
 * @param now the leader's time; tokens that have expired by then are deleted
 */
@GoStruct("JoinTokenCommand")
public record JoinTokenCommand(String op, StoredJoinToken token, Instant now) {

    public static final String CREATE = "create";
    public static final String DELETE = "delete";
}
