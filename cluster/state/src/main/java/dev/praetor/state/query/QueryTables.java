package dev.praetor.state.query;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.PreparedQueryCodec;
import dev.praetor.state.table.Index;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.Table;
import java.nio.charset.StandardCharsets;

/** The table of prepared queries. IDs and names are compared without regard to case. */
public final class QueryTables {

    public static final Table<PreparedQuery> QUERIES = new Table<>(
            19,
            "prepared-queries",
            ClusterVersion.BASELINE,
            RowCodec.of(PreparedQueryCodec.INSTANCE),
            query -> key(query.id()),
            query -> query.raftIndex().modifyIndex());

    /** Named queries, including templates. */
    public static final Index<PreparedQuery> QUERIES_BY_NAME =
            QUERIES.index(query -> query.name().isEmpty() ? null : key(query.name()));

    /** Templates by name prefix, which is empty for an unnamed template. */
    static final Index<PreparedQuery> TEMPLATES =
            QUERIES.index(query -> query.isTemplate() ? prefixKey(query.name()) : null);

    /** Queries that are bound to a session. */
    static final Index<PreparedQuery> QUERIES_BY_SESSION =
            QUERIES.index(query -> query.session().isEmpty()
                    ? null
                    : new KeyBuilder().name(query.session()).name(query.id()).build());

    private QueryTables() {}

    /** The key of an ID or a name. */
    public static byte[] key(String idOrName) {
        return new KeyBuilder().name(idOrName).build();
    }

    /** Returns the unterminated key of a name in {@link #TEMPLATES}, for prefix matching. */
    static byte[] prefixKey(String name) {
        return new KeyBuilder()
                .raw(Names.lower(name).getBytes(StandardCharsets.UTF_8))
                .build();
    }
}
