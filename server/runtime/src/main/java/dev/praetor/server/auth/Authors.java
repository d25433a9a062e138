package dev.praetor.server.auth;

import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.history.Author;
import dev.praetor.model.history.AuthorNames;
import dev.praetor.model.history.WriteOrigin;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.TokenSummary;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.table.StateReader;

/** Describes the callers of writes for the history journal. */
public final class Authors {

    private Authors() {}

    /** Returns the author of a caller's write, with one of the causes in {@link Author}. */
    public static Author of(Permissions caller, String cause) {
        TokenSummary token = caller.token();
        String name = token == null || !caller.hasToken() ? "" : token.author();
        return new Author(
                cause,
                caller.accessorId(),
                name,
                caller.client().address(),
                caller.client().node());
    }

    /** Returns the author of a request of which only the token's secret and the origin are known. */
    public static Author ofSecret(String secret, WriteOrigin origin, StateReader state) {
        ACLToken token =
                state.table(AclTables.TOKENS).rows(AclTables.TOKENS_BY_SECRET).get(AclTables.secretKey(secret));
        return token == null
                ? new Author(Author.REQUEST, "", "", origin.address(), origin.node())
                : new Author(
                        Author.REQUEST, token.accessorId(), AuthorNames.of(token), origin.address(), origin.node());
    }
}
