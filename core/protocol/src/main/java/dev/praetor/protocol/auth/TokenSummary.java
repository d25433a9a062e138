package dev.praetor.protocol.auth;

import dev.praetor.base.text.Excerpt;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.history.AuthorNames;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a token in history, the audit log and in {@code doctor}. Holds no secret.
 *
 * @param description shortened to 256 characters
 * @param author the {@linkplain AuthorNames name} of its holder
 * @param identity the identity that logged in, or empty
 * @param createTime {@code null} if the token is not stored
 * @param expirationTime {@code null} if it does not expire
 * @param edited whether it has changed since its creation
 */
public record TokenSummary(
        String accessorId,
        String description,
        String author,
        String identity,
        @Nullable Instant createTime,
        @Nullable Instant expirationTime,
        boolean edited) {

    private static final int MAX_DESCRIPTION = 256;

    public static TokenSummary of(ACLToken token) {
        return new TokenSummary(
                token.accessorId(),
                Excerpt.of(token.description(), MAX_DESCRIPTION),
                AuthorNames.of(token),
                token.identity(),
                token.createTime(),
                token.expirationTime(),
                token.raftIndex().modifyIndex() != token.raftIndex().createIndex());
    }
}
