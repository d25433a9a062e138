package dev.praetor.state.query;

import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.PreparedQueryBuilder;
import dev.praetor.model.query.template.QueryTemplate;
import dev.praetor.model.query.template.TemplateException;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.session.SessionCase;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.TableEditor;
import dev.praetor.state.table.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes prepared queries within a transaction (semantics.md rows 9.1 and 9.3). Runs on the apply thread. */
public final class QueryStore {

    /** The prefix of errors about a template. */
    public static final String BAD_TEMPLATE = "failed compiling template: ";

    private final Transaction transaction;

    public QueryStore(Transaction transaction) {
        this.transaction = transaction;
    }

    /**
     * Adds or replaces a query by ID.
     *
     * @throws CommandRejectedException before any write, if its name is taken, its session does not exist or its
     *     template is malformed
     */
    public void set(PreparedQuery query) {
        if (query.id().isEmpty()) {
            throw new CommandRejectedException("Missing Query ID");
        }
        TableEditor<PreparedQuery> table = transaction.table(QueryTables.QUERIES);
        requireFreeName(query, table);
        if (!query.session().isEmpty() && !SessionCase.exists(transaction, query.session())) {
            throw new CommandRejectedException("invalid session \"" + query.session() + "\"");
        }
        if (query.isTemplate()) {
            requireWellFormed(query);
        }
        PreparedQuery existing = table.rows().get(QueryTables.key(query.id()));
        long created =
                existing == null ? transaction.index() : existing.raftIndex().createIndex();
        transaction.put(
                QueryTables.QUERIES,
                PreparedQueryBuilder.from(query)
                        .raftIndex(new RaftIndex(created, transaction.index()))
                        .build());
    }

    /**
     * The leader rejects a template that exceeds a limit before it proposes it. One that is in the log anyway was
     * committed without that limit, and other servers may have stored it. It is stored here too, so that the replicas
     * stay equal; executing it reports the limit.
     */
    private static void requireWellFormed(PreparedQuery template) {
        try {
            QueryTemplate.compile(template);
        } catch (TemplateException invalid) {
            if (!invalid.isOverLimit()) {
                throw new CommandRejectedException(BAD_TEMPLATE + invalid.message());
            }
        }
    }

    /** IDs are looked up before names, so a name equal to an ID would resolve to the other query. */
    private static void requireFreeName(PreparedQuery query, TableEditor<PreparedQuery> table) {
        String name = query.name();
        if (name.isEmpty()) {
            PreparedQuery unnamed = table.rows(QueryTables.TEMPLATES).get(QueryTables.prefixKey(""));
            if (query.isTemplate() && isOtherQuery(unnamed, query)) {
                throw new CommandRejectedException("a query template with an empty name already exists");
            }
            return;
        }
        if (isOtherQuery(table.rows(QueryTables.QUERIES_BY_NAME).get(QueryTables.key(name)), query)) {
            throw new CommandRejectedException("name '" + name + "' aliases an existing query name");
        }
        if (table.rows().get(QueryTables.key(name)) != null) {
            throw new CommandRejectedException("name '" + name + "' aliases an existing query ID");
        }
    }

    private static boolean isOtherQuery(@Nullable PreparedQuery found, PreparedQuery query) {
        return found != null && !found.id().equalsIgnoreCase(query.id());
    }

    /** Deletes a query if it exists. */
    public void delete(String id) {
        transaction.remove(QueryTables.QUERIES, QueryTables.key(id));
    }

    /** Deletes the queries bound to a session. */
    public void deleteForSession(String session) {
        List<PreparedQuery> bound = transaction
                .table(QueryTables.QUERIES)
                .rows(QueryTables.QUERIES_BY_SESSION)
                .prefix(new KeyBuilder().name(session).build())
                .toList();
        for (PreparedQuery query : bound) {
            if (SessionCase.resolve(transaction, query.session()).equals(session)) {
                delete(query.id());
            }
        }
    }
}
