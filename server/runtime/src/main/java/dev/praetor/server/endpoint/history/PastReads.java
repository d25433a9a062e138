package dev.praetor.server.endpoint.history;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.TokenResolver;
import dev.praetor.server.journal.PastStates;
import dev.praetor.server.watch.PastReader;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;

/** Evaluates queries on states that the journal rebuilds. */
record PastReads(JournalReads reads, TokenResolver tokens) implements PastReader {

    @Override
    public <T> Reply<Indexed<T>> read(Query<T> query, String point, QueryOptions options) {
        Permissions permissions = tokens.of(options.token());
        return reads.read(options.requireConsistent(), view -> {
            StateSnapshot past = PastStates.at(
                    view, point, query, permissions.authorizer(), new PastValues(view, permissions)::requireVisible);
            return new Indexed<>(past.index(), query.run(past).value());
        });
    }
}
